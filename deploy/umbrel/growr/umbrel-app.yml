# For a store: add the places of the project (website, repo, support) and of the request to take it (submission).
manifestVersion: 1
id: growr
category: finance
name: Growr
version: "1.2.0"
tagline: Micro-lending for cooperatives, in books that anybody can verify
description: >-
  Growr keeps the loans, payments and funds of a lending cooperative. It publishes signed books without names, from
  which anybody can recompute its figures.


  The node speaks TLS on port 4974, with a certificate that it makes itself. Wallets and other nodes accept only a
  certificate of a public authority. Uninstalling deletes all loans and keys: make a backup first.


  At the first start the app's log shows a setup code, with which you register as the operator: right-click the app and
  choose Troubleshoot.
releaseNotes: ""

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
