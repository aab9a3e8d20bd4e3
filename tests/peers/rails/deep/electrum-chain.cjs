// A bcoin chain on regtest, in memory and without peers, behind those calls of the Electrum protocol that Electrum needs.
process.env.NODE_BACKEND = 'js'
const { createHash } = require('node:crypto')
const { once } = require('node:events')
const Module = require('node:module')
const net = require('node:net')
const { createInterface } = require('node:readline')

// The native database does not build, and a chain in memory does not use it.
const load = Module._load
Module._load = (name, ...rest) => /leveldown(\.js)?$/.test(name) ? class {} : load(name, ...rest)
const { Address, Chain, Mempool, Miner, Network, TX } = require('bcoin')

Network.set('regtest')
const chain = new Chain({ network: 'regtest', memory: true })
const mempool = new Mempool({ chain, memory: true })
const miner = new Miner({ chain, mempool })
const [scripts, histories, transactions, clients] = [new Map(), new Map(), new Map(), new Set()]

const sha256 = bytes => createHash('sha256').update(bytes).digest()
const reversed = bytes => Buffer.from(bytes).reverse().toString('hex')
const say = (client, message) => client.write(JSON.stringify({ jsonrpc: '2.0', ...message }) + '\n')
const headerOf = entry => entry.toRaw().slice(0, 80).toString('hex')
const tip = () => ({ height: chain.height, hex: headerOf(chain.tip) })
const historyOf = script => [...histories.get(script) ?? []]
  .map(([tx_hash, height]) => ({ tx_hash, height, ...height ? {} : { fee: 200 } }))
  .sort((a, b) => (a.height || 1e9) - (b.height || 1e9))
const statusOf = script => histories.has(script)
  ? sha256(historyOf(script).map(one => `${one.tx_hash}:${one.height}:`).join('')).toString('hex')
  : null

function index (tx, height) {
  transactions.set(tx.txid(), tx)
  scripts.set(tx.txid(), tx.outputs.map(output => reversed(sha256(output.script.toRaw()))))
  const spent = tx.inputs.flatMap(({ prevout }) => scripts.get(prevout.txid())?.[prevout.index] ?? [])
  for (const script of [...scripts.get(tx.txid()), ...spent]) {
    histories.set(script, (histories.get(script) ?? new Map()).set(tx.txid(), height))
    for (const client of [...clients].filter(one => one.scripts.has(script)))
      say(client, { method: 'blockchain.scripthash.subscribe', params: [script, statusOf(script)] })
  }
}

const calls = {
  'server.version': () => ['test', '1.4'],
  'server.banner': () => '',
  'server.donation_address': () => '',
  'server.peers.subscribe': () => [],
  'server.ping': () => null,
  'mempool.get_fee_histogram': () => [],
  'blockchain.estimatefee': () => 0.0001,
  'blockchain.relayfee': () => 0.00001,
  'blockchain.headers.subscribe': (_, client) => clients.add(client) && tip(),
  'blockchain.block.header': async ([height]) => headerOf(await chain.getEntry(height)),
  async 'blockchain.block.headers' ([first, wanted]) {
    const count = Math.min(wanted, chain.height - first + 1)
    const entries = await Promise.all(Array.from({ length: count }, (_, n) => chain.getEntry(first + n)))
    return { hex: entries.map(headerOf).join(''), count, max: 2016 }
  },
  'blockchain.scripthash.subscribe': ([script], client) => client.scripts.add(script) && statusOf(script),
  'blockchain.scripthash.get_history': ([script]) => historyOf(script),
  'blockchain.transaction.get': ([id]) => transactions.get(id).toRaw().toString('hex'),
  async 'blockchain.transaction.broadcast' ([hex]) {
    const tx = TX.fromRaw(hex, 'hex')
    if (await mempool.addTX(tx)) throw new Error('Inputs are missing.')
    index(tx, 0)
    return tx.txid()
  },
  async 'blockchain.transaction.get_merkle' ([id, height]) {
    const { txs } = await chain.getBlock(height)
    const [pos, merkle] = [txs.findIndex(tx => tx.txid() === id), []]
    for (let level = txs.map(tx => tx.hash()), at = pos; level.length > 1; at >>= 1) {
      if (level.length % 2) level.push(level.at(-1))
      merkle.push(reversed(level[at ^ 1]))
      level = level.flatMap((left, n, all) => n % 2 ? [] : [sha256(sha256(Buffer.concat([left, all[n + 1]])))])
    }
    return { merkle, block_height: height, pos }
  }
}

// Mines blocks whose reward goes to a public key.
exports.mine = async (count, pubkey = '02') => {
  const to = Address.fromProgram(0, createHash('ripemd160').update(sha256(Buffer.from(pubkey, 'hex'))).digest())
  while (count-- > 0) {
    const block = await miner.mineBlock(chain.tip, to)
    await mempool.addBlock(await chain.add(block), block.txs)
    for (const tx of block.txs) index(tx, chain.height)
  }
  for (const client of clients) say(client, { method: 'blockchain.headers.subscribe', params: [tip()] })
}

// Returns the server's port.
exports.open = async () => {
  for (const part of [chain, mempool, miner]) await part.open()
  const server = net.createServer(client => {
    client.scripts = new Set()
    client.on('close', () => clients.delete(client))
    createInterface(client).on('error', () => client.destroy()).on('line', async line => {
      const { id, method, params = [] } = JSON.parse(line)
      try {
        say(client, { id, result: await calls[method](params, client) })
      } catch (fault) {
        say(client, { id, error: { code: 1, message: fault.message } })
      }
    })
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  return server.address().port
}
