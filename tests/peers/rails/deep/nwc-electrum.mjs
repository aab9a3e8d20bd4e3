// Two real Lightning nodes (Electrum) with a channel between them, on regtest with one server on loopback. The office's
// node is behind Nostr Wallet Connect; the borrower's has a Lightning address.
//
//   node nwc-electrum.mjs FOLDER RELAY PORT PORT PORT      prints its address when the channel is open
//   POST /wallets, /pay { invoice }, /balances
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdirSync, writeFileSync } from 'node:fs'
import http from 'node:http'
import { text } from 'node:stream/consumers'
import { setTimeout } from 'node:timers/promises'
import WebSocket from 'ws'
import { bodyOf, Connection, methods, pageOf, Refusal } from '../nwc-service.mjs'
import chain from './electrum-chain.cjs'

const [folder, relay, officePort, borrowerPort, lightningPort] = process.argv.slice(2)
process.stdin.on('end', () => process.exit()).resume()

async function until (what, holds) {
  let last
  for (const end = Date.now() + 180_000; Date.now() < end; await setTimeout(500))
    if (await holds().catch(fault => { last = fault })) return
  throw new Error(`Waited in vain for ${what}.`, { cause: last })
}

async function electrum (name, rpcport, settings) {
  mkdirSync(`${folder}/${name}/regtest`, { recursive: true })
  writeFileSync(`${folder}/${name}/regtest/config`, JSON.stringify({
    config_version: 3,
    ...{ server: `127.0.0.1:${chainPort}:t`, oneserver: true, auto_connect: false, use_gossip: true },
    ...{ rpcsock: 'tcp', rpchost: '127.0.0.1', rpcport, rpcuser: 'x', rpcpassword: 'x' },
    ...settings
  }))
  const daemon = spawn('electrum', ['--regtest', '-D', `${folder}/${name}`, 'daemon'], { stdio: 'ignore' })
  process.on('exit', () => daemon.kill('SIGKILL'))
  async function call (method, params = {}) {
    const request = { method: 'POST', headers: { authorization: `Basic ${btoa('x:x')}` } }
    const body = JSON.stringify({ id: 1, method, params })
    const { result, error } = await (await fetch(`http://127.0.0.1:${rpcport}`, { ...request, body })).json()
    if (error) throw new Error(`${name}, ${method}: ${error.message}`)
    return result
  }
  await until(name, () => call('version'))
  await call('create')
  await call('load_wallet')
  return call
}

const chainPort = await chain.open()
await chain.mine(340)
const [office, borrower] = await Promise.all([
  electrum('office', +officePort),
  electrum('borrower', +borrowerPort, { lightning_listen: `127.0.0.1:${lightningPort}` })
])
// Segregated witness works from block 432, and a reward can be spent after 100 blocks.
await chain.mine(1, (await office('getpubkeys', { address: await office('getunusedaddress') }))[0])
await chain.mine(110)
await until('coins', async () => +(await office('getbalance')).confirmed > 0)
await office('open_channel', { connection_string: await borrower('nodeid'), amount: '0.15', push_amount: '0.05' })
const channels = () => Promise.all([office, borrower].map(async node => (await node('list_channels'))[0]))
await until('the channel', async () => (await channels()).every(one => one.state === 'OPEN') || chain.mine(1))

const request = (node, { amount, description = '', expiry = 3600 }) =>
  node('add_request', { amount: (amount / 1e11).toFixed(8), memo: description, expiration: expiry, force: true })
const made = new Map()
const settled = async () => (await office('lightning_history')).filter(one => one.type === 'payment').map(one => ({
  created_at: one.timestamp,
  ...made.get(one.payment_hash),
  type: one.amount_msat > 0 ? 'incoming' : 'outgoing',
  state: 'settled',
  payment_hash: one.payment_hash,
  preimage: one.preimage,
  amount: Math.abs(one.amount_msat) - (one.fee_msat ?? 0),
  fees_paid: one.fee_msat ?? 0,
  settled_at: one.timestamp
}))

const wallet = {
  get_info: () => ({ network: 'regtest', methods }),
  get_balance () {
    throw new Refusal('NOT_IMPLEMENTED')
  },
  list_transactions: async wish => ({ transactions: pageOf(await settled(), wish) }),
  async make_invoice (wish) {
    if (wish.description_hash) throw new Refusal('NOT_IMPLEMENTED')
    const { lightning_invoice: invoice, rhash: payment_hash, timestamp: created_at } = await request(office, wish)
    made.set(payment_hash, { ...wish, type: 'incoming', state: 'pending', invoice, payment_hash, created_at })
    return made.get(payment_hash)
  },
  async lookup_invoice ({ payment_hash }) {
    const found = (await settled()).find(one => one.payment_hash === payment_hash) ?? made.get(payment_hash)
    if (!found) throw new Refusal('NOT_FOUND')
    return found
  },
  async pay_invoice ({ invoice }) {
    const { success, preimage } = await office('lnpay', { invoice }).catch(() => ({}))
    if (!success) throw new Refusal('PAYMENT_FAILED')
    return { preimage }
  }
}

const [connection, socket] = [new Connection(), new WebSocket(relay)]
const say = (...message) => socket.send(JSON.stringify(message))
await once(socket, 'open')
say('EVENT', connection.info(Math.floor(Date.now() / 1000)))
await once(socket, 'message')
say('REQ', 'requests', { kinds: [23194], '#p': [connection.pubkey] })
await once(socket, 'message')
socket.on('message', async bytes => {
  const [verb, , event] = JSON.parse(bytes)
  const { method, params } = (verb === 'EVENT' && connection.read(event)) || {}
  if (method) say('EVENT', connection.answer(event, await bodyOf(method, () => wallet[method](params))))
})

const host = () => `127.0.0.1:${server.address().port}`
const routes = {
  '/wallets': () => ({ connection: connection.uri(relay), address: `borrower@${host()}` }),
  '/pay': body => borrower('lnpay', JSON.parse(body)),
  '/balances': async () => (await channels()).map(one => one.local_balance),
  '/.well-known/lnurlp/borrower': () =>
    ({ tag: 'payRequest', callback: `http://${host()}/invoice`, metadata: '[]', minSendable: 1000, maxSendable: 1e10 }),
  '/invoice': async (_, query) => ({ pr: (await request(borrower, { amount: +query.get('amount') })).lightning_invoice })
}
const server = http.createServer((asked, response) => {
  const url = new URL(asked.url, 'http://127.0.0.1')
  text(asked).then(body => routes[url.pathname](body, url.searchParams))
    .then(body => response.end(JSON.stringify(body)), fault => response.writeHead(500).end(fault.stack))
})
server.keepAliveTimeout = 0
server.listen(0, '127.0.0.1', () => console.log(`nodes at http://${host()}/`))
