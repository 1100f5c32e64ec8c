# promtool test rules monitoring/alerts.test.yml
rule_files: [alerts.yml]
tests:
  - interval: 1m
    input_series:
      - { series: 'up{job="ringleaf-good"}', values: 1+0x5 }
      - { series: 'up{job="ringleaf-bad"}', values: 0+0x5 }
    alert_rule_test:
      - { alertname: RingleafDown, eval_time: 4m, exp_alerts: [] }
      - alertname: RingleafDown
        eval_time: 5m
        exp_alerts:
          - exp_labels: { job: ringleaf-bad, severity: critical }
            exp_annotations:
              summary: The scrape fails. Check that the member runs, and that its token is valid.
  - interval: 1m
    input_series:
      - { series: 'ringleaf_ready{job="ringleaf-good"}', values: 1+0x5 }
      - { series: 'ringleaf_ready{job="ringleaf-bad"}', values: 0+0x5 }
    alert_rule_test:
      - { alertname: RingleafNotReady, eval_time: 4m, exp_alerts: [] }
      - alertname: RingleafNotReady
        eval_time: 5m
        exp_alerts:
          - exp_labels: { job: ringleaf-bad, severity: critical }
            exp_annotations:
              summary: The member is not ready. /readyz gives the reason.
  - interval: 1m
    input_series:
      - { series: 'ringleaf_store_read_only{job="ringleaf-good"}', values: 0+0x1 }
      - { series: 'ringleaf_store_read_only{job="ringleaf-bad"}', values: 1+0x1 }
    alert_rule_test:
      - { alertname: RingleafReadOnly, eval_time: 0m, exp_alerts: [] }
      - alertname: RingleafReadOnly
        eval_time: 1m
        exp_alerts:
          - exp_labels: { job: ringleaf-bad, severity: critical }
            exp_annotations:
              summary: The disk refuses writes. Free some space, or replace the member.
  - interval: 1m
    input_series:
      - { series: 'ringleaf_disk_hung{job="ringleaf-good"}', values: 0+0x1 }
      - { series: 'ringleaf_disk_hung{job="ringleaf-bad"}', values: 1+0x1 }
    alert_rule_test:
      - { alertname: RingleafDiskHung, eval_time: 0m, exp_alerts: [] }
      - alertname: RingleafDiskHung
        eval_time: 1m
        exp_alerts:
          - exp_labels: { job: ringleaf-bad, severity: critical }
            exp_annotations:
              summary: The disk is not responding. Check it, and any network drive used for mirrors or backups.
  - interval: 1m
    input_series:
      - { series: 'ringleaf_disk_slow{job="ringleaf-good"}', values: 0+0x15 }
      - { series: 'ringleaf_disk_slow{job="ringleaf-bad"}', values: 1+0x15 }
    alert_rule_test:
      - { alertname: RingleafDiskSlow, eval_time: 14m, exp_alerts: [] }
      - alertname: RingleafDiskSlow
        eval_time: 15m
        exp_alerts:
          - exp_labels: { job: ringleaf-bad, severity: warning }
            exp_annotations:
              summary: Writes take over 2 s. Reduce the load on the disk, or move the data folder to a faster one.
  - interval: 1m
    input_series:
      - { series: 'ringleaf_unstored_files{job="ringleaf-good"}', values: 0+0x15 }
      - { series: 'ringleaf_unstored_files{job="ringleaf-bad"}', values: 1+0x15 }
    alert_rule_test:
      - { alertname: RingleafUnstoredFiles, eval_time: 14m, exp_alerts: [] }
      - alertname: RingleafUnstoredFiles
        eval_time: 15m
        exp_alerts:
          - exp_labels: { job: ringleaf-bad, severity: warning }
            exp_annotations:
              summary: Saved files have not reached the team. Run ringleaf doctor.
  - interval: 1m
    input_series:
      - { series: 'ringleaf_quarantined{job="ringleaf-good"}', values: 0+0x5 }
      - { series: 'ringleaf_quarantined{job="ringleaf-bad"}', values: 1+0x5 }
    alert_rule_test:
      - { alertname: RingleafQuarantined, eval_time: 4m, exp_alerts: [] }
      - alertname: RingleafQuarantined
        eval_time: 5m
        exp_alerts:
          - exp_labels: { job: ringleaf-bad, severity: critical }
            exp_annotations:
              summary: The data folder was copied or restored. Run ringleaf status.
  - interval: 1m
    input_series:
      - { series: 'ringleaf_refused_records{job="ringleaf-good"}', values: 0+0x15 }
      - { series: 'ringleaf_refused_records{job="ringleaf-bad"}', values: 2+0x15 }
    alert_rule_test:
      - { alertname: RingleafDamagedRecords, eval_time: 14m, exp_alerts: [] }
      - alertname: RingleafDamagedRecords
        eval_time: 15m
        exp_alerts:
          - exp_labels: { job: ringleaf-bad, severity: critical }
            exp_annotations:
              summary: Damaged records have no reachable copy. Start the other members, or restore a backup.
  - interval: 1m
    input_series:
      - { series: 'ringleaf_disk_free_bytes{job="ringleaf-good"}', values: 10+0x15 }
      - { series: 'ringleaf_disk_free_bytes{job="ringleaf-bad"}', values: 9+0x15 }
      - { series: 'ringleaf_disk_size_bytes{job="ringleaf-good"}', values: 100+0x15 }
      - { series: 'ringleaf_disk_size_bytes{job="ringleaf-bad"}', values: 100+0x15 }
    alert_rule_test:
      - { alertname: RingleafDiskLow, eval_time: 14m, exp_alerts: [] }
      - alertname: RingleafDiskLow
        eval_time: 15m
        exp_alerts:
          - exp_labels: { job: ringleaf-bad, severity: warning }
            exp_annotations:
              summary: Less than a tenth of the disk is free. Run ringleaf space.
  - interval: 1m
    input_series:
      - { series: 'ringleaf_transfers_pending{job="ringleaf-good"}', values: 500-1x60 }
      - { series: 'ringleaf_transfers_pending{job="ringleaf-bad"}', values: 5+0x60 }
    alert_rule_test:
      - { alertname: RingleafTransfersStuck, eval_time: 59m, exp_alerts: [] }
      - alertname: RingleafTransfersStuck
        eval_time: 60m
        exp_alerts:
          - exp_labels: { job: ringleaf-bad, severity: warning }
            exp_annotations:
              summary: No partition has arrived for an hour. Start the offline members, or remove lost ones.
  - interval: 1m
    input_series:
      - { series: 'ringleaf_last_repair_timestamp_seconds{job="ringleaf-good"}', values: 0+0x5821 }
      - { series: 'ringleaf_last_repair_timestamp_seconds{job="ringleaf-bad"}', values: 1+0x5821 }
    alert_rule_test:
      - { alertname: RingleafRepairOverdue, eval_time: 5820m, exp_alerts: [] }
      - alertname: RingleafRepairOverdue
        eval_time: 5821m
        exp_alerts:
          - exp_labels: { job: ringleaf-bad, severity: warning }
            exp_annotations:
              summary: No copies were compared for four days. Run ringleaf doctor.
  - interval: 1m
    input_series:
      - { series: 'ringleaf_backup_problem{job="ringleaf-good"}', values: 0+0x60 }
      - { series: 'ringleaf_backup_problem{job="ringleaf-bad"}', values: 1+0x60 }
    alert_rule_test:
      - { alertname: RingleafBackupProblem, eval_time: 59m, exp_alerts: [] }
      - alertname: RingleafBackupProblem
        eval_time: 60m
        exp_alerts:
          - exp_labels: { job: ringleaf-bad, severity: warning }
            exp_annotations:
              summary: Backups fail, or are old or incomplete. Run ringleaf backups.
  - interval: 1m
    input_series:
      - { series: 'ringleaf_certificate_expiry_timestamp_seconds{job="ringleaf-plain"}', values: 0+0x120 }
      - { series: 'ringleaf_certificate_expiry_timestamp_seconds{job="ringleaf-good"}', values: 7776000+0x120 }
      - { series: 'ringleaf_certificate_expiry_timestamp_seconds{job="ringleaf-bad"}', values: 7200+0x120 }
    alert_rule_test:
      - { alertname: RingleafCertificateExpiring, eval_time: 59m, exp_alerts: [] }
      - alertname: RingleafCertificateExpiring
        eval_time: 60m
        exp_alerts:
          - exp_labels: { job: ringleaf-bad, severity: warning }
            exp_annotations:
              summary: An HTTPS certificate expires within 14 days. Run ringleaf doctor, and replace its files.
      - { alertname: RingleafCertificateExpired, eval_time: 119m, exp_alerts: [] }
      - { alertname: RingleafCertificateExpiring, eval_time: 120m, exp_alerts: [] }
      - alertname: RingleafCertificateExpired
        eval_time: 120m
        exp_alerts:
          - exp_labels: { job: ringleaf-bad, severity: critical }
            exp_annotations:
              summary: An HTTPS certificate has expired. Run ringleaf doctor, and replace its files.
  - interval: 1m
    input_series:
      - { series: 'ringleaf_copies_at_risk{job="ringleaf-good"}', values: 0+0x60 }
      - { series: 'ringleaf_copies_at_risk{job="ringleaf-bad"}', values: 1+0x60 }
    alert_rule_test:
      - { alertname: RingleafCopiesAtRisk, eval_time: 59m, exp_alerts: [] }
      - alertname: RingleafCopiesAtRisk
        eval_time: 60m
        exp_alerts:
          - exp_labels: { job: ringleaf-bad, severity: warning }
            exp_annotations:
              summary: Members are long absent. Run ringleaf doctor, and start them or remove lost ones.
