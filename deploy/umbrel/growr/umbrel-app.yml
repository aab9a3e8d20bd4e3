# For a store: add the places of the project (website, repo, support) and of the request to take it (submission).
manifestVersion: 1
id: growr
category: finance
name: Growr
version: "2.1.0"
tagline: Micro-lending for cooperatives, in books that anybody can verify
description: >-
  Growr keeps the loans, payments and funds of a lending cooperative. It publishes signed books without names, with
  which anybody can verify that its published figures were not changed afterwards.


  The node speaks TLS on port 4974, with a certificate that it makes itself. Wallets and other nodes accept only a
  certificate of a public authority. Uninstalling deletes all loans and keys: make a backup first.


  Umbrel's own backups leave out the node's data and keys. The node makes encrypted backups itself: it starts once you
  have named a place for them in settings.env. Choose a bucket, or they are lost with this device's disk.


  At the first start the app's log shows a setup code, with which you register as the operator: right-click the app and
  choose Troubleshoot.
releaseNotes: >-
  Make a backup before you update, and read the manual's page on upgrades. If the node makes no backups yet, set
  GROWR_BACKUP_TO in settings.env, and print the recovery key.

# Umbrel keeps its copies for a year, which is too long for the keys of erased people. And a node that went on from a
# copy of its folder would not know it, and could pay loans out twice.
backupIgnore:
  - data
  - backups/*.keys
  - backups/*.keys.age
  - backups/*.unfinished

developer: The Growr contributors
website: ""
dependencies: []
repo: ""
support: ""

port: 4973
gallery: []
path: ""

defaultUsername: ""
defaultPassword: ""

submitter: The Growr contributors
submission: ""
