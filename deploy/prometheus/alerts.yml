# Alerts for Prometheus: name this file under rule_files, and call the job that reads the nodes "growr".
groups:
  - name: growr
    rules:
      - alert: GrowrDown
        expr: up{job="growr"} == 0 or absent(up{job="growr"})
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "A process does not answer Prometheus."
          runbook: docs/operating/troubleshooting.md#the-node-is-down

      - alert: GrowrNotReady
        expr: growr_ready == 0
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "A process runs, but cannot do its work."
          runbook: docs/operating/troubleshooting.md#the-node-runs-but-is-not-ready

      - alert: GrowrFaults
        # The counter of a code appears with its first error, which increase() does not see.
        expr: >-
          increase(growr_api_errors_total{code="INTERNAL"}[15m]) > 0
          or (growr_api_errors_total{code="INTERNAL"} > 0
          unless growr_api_errors_total{code="INTERNAL"} offset 15m)
        labels:
          severity: warning
        annotations:
          summary: "Requests have failed with INTERNAL."
          runbook: docs/operating/troubleshooting.md#requests-fail-with-internal

      - alert: GrowrTimeouts
        expr: >-
          sum by (job, instance) (rate(growr_api_errors_total{code="TIMEOUT"}[2m]))
          > 0.05 * (sum by (job, instance) (rate(growr_api_requests_total[2m])) or 0 * sum by (job, instance) (up))
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: "More than 5 % of requests time out."
          runbook: docs/operating/troubleshooting.md#requests-time-out

      - alert: GrowrBooksBehind
        expr: growr_books_lag_seconds > 60
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "Books have not reached the end of the journal for minutes."
          runbook: docs/operating/troubleshooting.md#lists-time-out-or-are-out-of-date

      - alert: GrowrBookOutOfService
        expr: growr_books_out_of_service > 0
        labels:
          severity: critical
        annotations:
          summary: "A book is damaged, or signed in two ways."
          runbook: docs/operating/troubleshooting.md#a-book-is-out-of-service

      - alert: GrowrDiskFull
        expr: growr_disk_free_bytes < 1e9 or predict_linear(growr_disk_free_bytes[6h], 86400) < 0
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "The disk of the data folder is nearly full."
          runbook: docs/operating/troubleshooting.md#the-disk-is-filling-up

      - alert: GrowrCertificateExpires
        expr: growr_certificate_expiry_seconds - time() < 14 * 86400
        labels:
          severity: warning
        annotations:
          summary: "A certificate in use expires within 14 days."
          runbook: docs/operating/troubleshooting.md#a-certificate-expires-soon

      - alert: GrowrProviderRefuses
        expr: growr_rails_refusals > 0
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "A provider of mobile money refuses requests."
          runbook: docs/operating/troubleshooting.md#a-mobile-money-provider-refuses-requests

      - alert: GrowrPayoutNeedsAdmin
        expr: growr_rails_payouts_doubted + growr_rails_payouts_failed + growr_rails_payouts_waiting + growr_rails_paused > 0 or growr_spending_troubled + growr_spending_waiting + growr_spending_unknown > 0
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: "A payout is late, has failed, needs review, or is held after a restore."
          runbook: docs/operating/troubleshooting.md#a-payout-has-not-arrived

      - alert: GrowrNostrWaits
        expr: growr_nostr_waiting > 0
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: "No Nostr relay takes a profile or post."
          runbook: docs/operating/troubleshooting.md#nostr-posts-do-not-appear

      - alert: GrowrEscrowWaits
        expr: growr_escrows_ending + growr_escrows_silent > 0
        for: 30m
        labels:
          severity: warning
        annotations:
          summary: "An escrow must be claimed soon, or is not being read."
          runbook: docs/operating/troubleshooting.md#an-escrow-is-unclaimed-or-cannot-be-read

      - alert: GrowrBusinessDateWrong
        expr: growr_days_behind + growr_days_ahead + growr_date_in_doubt > 0
        for: 30m
        labels:
          severity: critical
        annotations:
          summary: "An organization's business date differs from the clock."
          runbook: docs/operating/troubleshooting.md#the-date-is-wrong-or-in-doubt

      - alert: GrowrWalletSilent
        expr: growr_wallets_silent + growr_wallets_delayed > 0
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "A chain or wallet is not being read, or its money cannot be processed."
          runbook: docs/operating/troubleshooting.md#payments-into-a-wallet-do-not-appear

      - alert: GrowrWalletDiffers
        expr: growr_wallets_differing > 0
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "A wallet's balance has changed without a listed transaction."
          runbook: docs/operating/troubleshooting.md#a-balance-has-changed-without-a-transaction

      - alert: GrowrWalletMoneyWaits
        expr: growr_wallets_unmatched > 0
        for: 24h
        labels:
          severity: warning
        annotations:
          summary: "Money in a wallet has needed review for a day."
          runbook: docs/operating/troubleshooting.md#a-payment-into-a-wallet-is-not-posted

      - alert: GrowrBackupOverdue
        expr: growr_backup_overdue > 0
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "The node has no recent good backup."
          runbook: docs/operating/troubleshooting.md#a-backup-is-overdue

      - alert: GrowrBackupNeedsOperator
        expr: growr_backup_alerts > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Backups are lost, damaged, not deleted, or written by another copy of the node."
          runbook: docs/operating/troubleshooting.md#the-backups-need-a-decision

      - alert: GrowrJobFails
        expr: growr_jobs_failing > 0
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "A background job fails again and again."
          runbook: docs/operating/troubleshooting.md#a-background-job-keeps-failing

      - alert: GrowrWebhookStopped
        expr: growr_webhooks_stopped > 0
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "A webhook has stopped sending."
          runbook: docs/operating/troubleshooting.md#a-webhook-has-stopped

      - alert: GrowrTextsFail
        expr: >-
          sum by (job) (increase(growr_sms_failed_total{reason!~"blocked|invalid_number|phone_unreachable"}[1h]))
          > 0.25 * sum by (job) (increase(growr_sms_sent_total[1h]))
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "Many text messages are not sent."
          runbook: docs/operating/troubleshooting.md#people-get-no-text-messages

      - alert: GrowrMailUndelivered
        expr: max by (job) (growr_mail_undelivered) > 0
        for: 30m
        labels:
          severity: warning
        annotations:
          summary: "The mail server has not taken some e-mails."
          runbook: docs/operating/troubleshooting.md#people-get-no-e-mail

      - alert: GrowrSecondPrimary
        expr: growr_database_primaries > 1
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "Two servers of the database take writes."
          runbook: docs/operating/troubleshooting.md#the-database-has-two-primaries

      - alert: GrowrStandbyMissing
        expr: growr_database_standby_missing > 0
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "No synchronous standby confirms commits."
          runbook: docs/operating/troubleshooting.md#the-database-has-no-standby

      - alert: GrowrOrganizationStopped
        expr: growr_organizations_stopped > 0
        labels:
          severity: critical
        annotations:
          summary: "An organization is stopped: some of its data cannot be used."
          runbook: docs/operating/troubleshooting.md#an-organization-is-stopped

      - alert: GrowrNoMajority
        expr: growr_cluster_majority == 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "A member does not reach the majority."
          runbook: docs/operating/troubleshooting.md#a-member-has-no-majority

      - alert: GrowrMemberUnreachable
        expr: avg_over_time(growr_cluster_unreachable[5m]) > 0.25
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "Members often cannot reach each other."
          runbook: docs/operating/troubleshooting.md#members-keep-losing-each-other

      - alert: GrowrTooFewMembers
        expr: max by (job) (growr_cluster_members) < 3
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "The cluster has fewer than three members."
          runbook: docs/operating/troubleshooting.md#a-member-is-missing

      - alert: GrowrFrequentTakeovers
        expr: sum by (job) (increase(growr_cluster_takeovers_total[10m])) > 0
        for: 45m
        labels:
          severity: warning
        annotations:
          summary: "Failovers keep moving organizations between members."
          runbook: docs/operating/troubleshooting.md#failovers-keep-recurring

      - alert: GrowrWriteFenced
        expr: increase(growr_cluster_fences_total[15m]) > 0
        labels:
          severity: warning
        annotations:
          summary: "A member was replaced while it was running."
          runbook: docs/operating/troubleshooting.md#a-running-member-was-replaced

      - alert: GrowrDatabaseOlderThanBooks
        expr: growr_cluster_organizations_stopped > 0
        labels:
          severity: critical
        annotations:
          summary: "Organizations are stopped: the database is older than their books."
          runbook: docs/operating/troubleshooting.md#organizations-are-stopped

      - alert: GrowrNoNeighbours
        expr: growr_network_neighbours == 0
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: "The node reaches no other node of its network."
          runbook: docs/operating/troubleshooting.md#the-node-finds-no-other-nodes

      - alert: GrowrMirrorFull
        expr: growr_network_mirror_stopped > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "The mirror has no room for some books."
          runbook: docs/operating/troubleshooting.md#the-mirror-is-full

      - alert: GrowrLenderInConflict
        expr: growr_network_conflicts_recent > 0
        labels:
          severity: warning
        annotations:
          summary: "A watched lender has signed two versions of a book."
          runbook: docs/operating/troubleshooting.md#a-lender-is-in-conflict

      - alert: GrowrOwnConflict
        expr: growr_network_conflicts_own > 0
        labels:
          severity: critical
        annotations:
          summary: "An organization of this node has signed two versions of a book, and scores 0."
          runbook: docs/operating/troubleshooting.md#your-own-organization-is-in-conflict

      - alert: GrowrWitnessOverdue
        expr: growr_network_witnesses_overdue > 0
        for: 2h
        labels:
          severity: warning
        annotations:
          summary: "A witness has not signed our books for two days."
          runbook: docs/operating/troubleshooting.md#a-witness-does-not-sign
