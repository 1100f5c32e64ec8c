# Three members of one team on this host. See docs/reference/service.md.
name: ringleaf

x-member: &member
  build: .
  restart: unless-stopped
  init: true
  cap_drop: [ALL]
  security_opt: ['no-new-privileges:true']
  stop_grace_period: 20s

x-environment: &environment
  RINGLEAF_CREATE_TEAM: ${TEAM:-Office}
  RINGLEAF_FOUNDERS: ringleaf-1,ringleaf-2,ringleaf-3
  RINGLEAF_HTTP: 0.0.0.0:9400
  RINGLEAF_NO_MDNS: '1'
  RINGLEAF_WAIT_IF_LOCKED: '1'

services:
  ringleaf-1:
    <<: *member
    environment:
      <<: *environment
      RINGLEAF_NAME: ringleaf-1
      RINGLEAF_JOIN: ${INVITE:-}
      RINGLEAF_LISTEN: /ip4/0.0.0.0/tcp/24001
      RINGLEAF_ANNOUNCE: /dns4/ringleaf-1/tcp/24001,${SERVER:+${SERVER}/tcp/24001}
      RINGLEAF_HTTP_HOST: ringleaf-1:9400,127.0.0.1:9401,localhost:9401
      RINGLEAF_MACHINE: ${SIMULATE_MACHINES:+ringleaf-1}
    ports: ['24001:24001', '127.0.0.1:9401:9400']
    volumes: ['data-1:/srv/data', 'shared:/srv/shared', 'backups:/srv/backups']

  ringleaf-2:
    <<: *member
    environment:
      <<: *environment
      RINGLEAF_NAME: ringleaf-2
      RINGLEAF_LISTEN: /ip4/0.0.0.0/tcp/24002
      RINGLEAF_ANNOUNCE: /dns4/ringleaf-2/tcp/24002,${SERVER:+${SERVER}/tcp/24002}
      RINGLEAF_HTTP_HOST: ringleaf-2:9400,127.0.0.1:9402,localhost:9402
      RINGLEAF_MACHINE: ${SIMULATE_MACHINES:+ringleaf-2}
    ports: ['24002:24002', '127.0.0.1:9402:9400']
    volumes: ['data-2:/srv/data', 'shared:/srv/shared', 'backups:/srv/backups']

  ringleaf-3:
    <<: *member
    environment:
      <<: *environment
      RINGLEAF_NAME: ringleaf-3
      RINGLEAF_LISTEN: /ip4/0.0.0.0/tcp/24003
      RINGLEAF_ANNOUNCE: /dns4/ringleaf-3/tcp/24003,${SERVER:+${SERVER}/tcp/24003}
      RINGLEAF_HTTP_HOST: ringleaf-3:9400,127.0.0.1:9403,localhost:9403
      RINGLEAF_MACHINE: ${SIMULATE_MACHINES:+ringleaf-3}
    ports: ['24003:24003', '127.0.0.1:9403:9400']
    volumes: ['data-3:/srv/data', 'shared:/srv/shared', 'backups:/srv/backups']

volumes:
  data-1:
  data-2:
  data-3:
  shared:
  backups:
