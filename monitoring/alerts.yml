# Prometheus alert rules. Offline teammates raise no alert for a week or more, because laptops are often off.
groups:
  - name: ringleaf
    rules:
      - alert: RingleafDown
        expr: up{job=~"ringleaf.*"} == 0
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: The scrape fails. Check that the member runs, and that its token is valid.
      - alert: RingleafNotReady
        expr: ringleaf_ready == 0
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: The member is not ready. /readyz gives the reason.
      - alert: RingleafReadOnly
        expr: ringleaf_store_read_only == 1
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: The disk refuses writes. Free some space, or replace the member.
      - alert: RingleafDiskHung
        expr: ringleaf_disk_hung == 1
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: The disk is not responding. Check it, and any network drive used for mirrors or backups.
      - alert: RingleafDiskSlow
        expr: ringleaf_disk_slow == 1
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: Writes take over 2 s. Reduce the load on the disk, or move the data folder to a faster one.
      - alert: RingleafQuarantined
        expr: ringleaf_quarantined == 1
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: The data folder was copied or restored. Run ringleaf status.
      - alert: RingleafDamagedRecords
        expr: ringleaf_refused_records > 0
        for: 15m
        labels: { severity: critical }
        annotations:
          summary: Damaged records have no reachable copy. Start the other members, or restore a backup.
      - alert: RingleafDiskLow
        expr: ringleaf_disk_free_bytes / ringleaf_disk_size_bytes < 0.1
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: Less than a tenth of the disk is free. Run ringleaf space.
      - alert: RingleafTransfersStuck
        expr: ringleaf_transfers_pending > 0 and changes(ringleaf_transfers_pending[5m]) == 0
        for: 60m
        labels: { severity: warning }
        annotations:
          summary: No partition has arrived for an hour. Start the offline members, or remove lost ones.
      - alert: RingleafCopiesAtRisk
        expr: ringleaf_copies_at_risk == 1
        for: 60m
        labels: { severity: warning }
        annotations:
          summary: Members are long absent. Run ringleaf doctor, and start them or remove lost ones.
      - alert: RingleafRepairOverdue
        expr: time() - (ringleaf_last_repair_timestamp_seconds > 0) > 4 * 86400
        for: 60m
        labels: { severity: warning }
        annotations:
          summary: No copies were compared for four days. Run ringleaf doctor.
      - alert: RingleafUnstoredFiles
        expr: ringleaf_unstored_files > 0
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: Saved files have not reached the team. Run ringleaf doctor.
      - alert: RingleafBackupProblem
        expr: ringleaf_backup_problem == 1
        for: 60m
        labels: { severity: warning }
        annotations:
          summary: Backups fail, or are old or incomplete. Run ringleaf backups.
      - alert: RingleafCertificateExpiring
        expr: (ringleaf_certificate_expiry_timestamp_seconds > time()) - time() < 14 * 86400
        for: 60m
        labels: { severity: warning }
        annotations:
          summary: An HTTPS certificate expires within 14 days. Run ringleaf doctor, and replace its files.
      - alert: RingleafCertificateExpired
        expr: (ringleaf_certificate_expiry_timestamp_seconds > 0) <= time()
        labels: { severity: critical }
        annotations:
          summary: An HTTPS certificate has expired. Run ringleaf doctor, and replace its files.
