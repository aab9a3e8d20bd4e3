'use strict'
// bcoin on regtest, in memory and without peers, until stdin ends: node bcoin-chain.cjs PORT PASSWORD
process.env.NODE_BACKEND = 'js'

// The native database is not built, and a node in memory never uses it.
const Module = require('module')
const load = Module._load
Module._load = (name, ...rest) => /leveldown(\.js)?$/.test(name) ? class {} : load(name, ...rest)

const { FullNode, Network } = require('bcoin')
Network.set('regtest')

const node = new FullNode({
  network: 'regtest',
  memory: true,
  workers: false,
  listen: false,
  env: false,
  argv: false,
  httpHost: '127.0.0.1',
  httpPort: Number(process.argv[2]),
  apiKey: process.argv[3]
})

// After invalidateblock it would ask its peers for blocks, and fail because it has never connected.
node.pool.forceSync = () => {}
node.open()

process.stdin.on('end', () => process.exit()).resume()
