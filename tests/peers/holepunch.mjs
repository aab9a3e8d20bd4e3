// The JavaScript side of Growr.Benchmarks: the same workloads, on disk, one JSON line each: {name, value, unit}.
// usage: node holepunch.mjs [workload ...]     (default: all)
// Its storage does not sync a write before it says that the write is done; ours always does. The workloads named -synced make up for
// that: they sync its log after each write, so that both sides promise the same.
import Hypercore from 'hypercore'
import Hyperbee from 'hyperbee'
import fs from 'fs'
import os from 'os'
import path from 'path'
import readline from 'readline'
import dgram from 'dgram'
import tcp from 'net'
import c from 'compact-encoding'
import ProtomuxRPC from 'protomux-rpc'
import UDX from 'udx-native'
import { spawn } from 'child_process'

const root = fs.mkdtempSync(path.join(os.tmpdir(), 'holepunch-bench-'))
let n = 0
const dir = () => path.join(root, String(n++))
const key = i => 'loan/' + String((i * 7919) % 1000003).padStart(8, '0')
const loan = i => ({ projectKey: 'p' + (i % 17), status: 'APPROVED', amount: i * 100, currency: 'KES' })
const out = (name, value, unit) => console.log(JSON.stringify({ name, value: +value.toPrecision(4), unit }))
const rate = async (name, count, unit, fn) => { const t = performance.now(); await fn(); out(name, count / (performance.now() - t) * 1000, unit) }
const syncing = (d) => {
  const log = fs.readdirSync(path.join(d, 'db')).filter(name => name.endsWith('.log')).sort().pop()
  const file = fs.openSync(path.join(d, 'db', log), 'r+')
  return () => fs.fdatasyncSync(file)
}
const blocks = (count, size) => Array.from({ length: count }, (_, i) => Buffer.alloc(size, i))
// Another script of this folder, which goes on until the end of its stdin.
const start = (script, ...args) => {
  const child = spawn(process.execPath, [path.join(import.meta.dirname, script), ...args], { stdio: ['pipe', 'pipe', 'inherit'] })
  const ended = new Promise((resolve) => child.once('close', resolve))
  const end = () => { child.stdin.end(); return ended }
  const answer = (async () => {
    for await (const line of readline.createInterface({ input: child.stdout })) return JSON.parse(line)
    throw new Error(`${script} ${args.join(' ')} ended without an answer`)
  })()
  return { child, answer, ended, end }
}
// One end here is ours in the other stack's run; here both are JavaScript, in two processes.
const overTcp = async (name) => {
  const server = start('tcp.mjs', 'serve')
  const { key, port } = await server.answer
  const reader = start('tcp.mjs', 'read', key, port)
  out(name, (await reader.answer).blocksPerSecond, 'blocks/s')
  await Promise.all([server.end(), reader.ended])             // they remove their folders
}

// A network of the hash table, somebody who has announced a core there, and what is done with both: four processes with this one.
const inSwarm = async (blocks, use) => {
  const net = start('swarm-bench.mjs', 'net', 3)
  const { port } = await net.answer
  const server = start('swarm-bench.mjs', 'serve', port, blocks)
  const { key } = await server.answer
  const run = async (role, ...args) => {
    const one = start('swarm-bench.mjs', role, port, key, ...args)
    const answer = await one.answer
    await one.ended
    return answer
  }
  await use(run)
  await server.end()
  await net.end()
}
const overSwarm = (name) => inSwarm(20000, async (run) => out(name, (await run('read', 1)).megabytesPerSecond[0], 'MB/s'))
const middle = (values) => values.sort((a, b) => a - b)[values.length >> 1]

// From the first byte written to the last one read.
const overUdx = async (name, megabytes, ports, path) => {
  const udx = new UDX()
  const [left, right] = [udx.createSocket(), udx.createSocket()]
  for (const socket of [left, right]) socket.bind(0, '127.0.0.1')
  const [from, to] = [udx.createStream(1), udx.createStream(2)]
  if (path) path.child.stdin.write(JSON.stringify([left.address().port, right.address().port]) + '\n')
  from.connect(left, 2, ports ? ports[0] : right.address().port, '127.0.0.1')
  to.connect(right, 1, ports ? ports[1] : left.address().port, '127.0.0.1')
  const total = megabytes * 1e6
  const chunk = Buffer.alloc(65536)
  let got = 0
  const done = new Promise((resolve) => to.on('data', (data) => { if ((got += data.byteLength) >= total) resolve() }))
  const start = performance.now()
  for (let sent = 0; sent < total; sent += chunk.length) if (!from.write(chunk)) await new Promise((resolve) => from.once('drain', resolve))
  await done
  out(name, got / 1e3 / (performance.now() - start), 'MB/s')
  if (process.env.GROWR_TRACE) console.error(name, from.retransmits, from.rtoCount, from.rtt, from.cwnd, from.mtu)
  from.destroy()
  to.destroy()
}

const workloads = {
  async 'append-one' () {
    const c = new Hypercore(dir()); await c.ready()
    await rate('append-one', 2000, 'blocks/s', async () => { for (let i = 0; i < 2000; i++) await c.append(Buffer.alloc(100, i)) })
  },
  async 'append-one-synced' () {
    const d = dir(); const c = new Hypercore(d); await c.ready(); const sync = syncing(d)
    await rate('append-one-synced', 2000, 'blocks/s', async () => { for (let i = 0; i < 2000; i++) { await c.append(Buffer.alloc(100, i)); sync() } })
  },
  async 'append-batch' () {
    const c = new Hypercore(dir()); await c.ready(); const b = blocks(1000, 100)
    await rate('append-batch', 100000, 'blocks/s', async () => { for (let i = 0; i < 100; i++) await c.append(b) })
    await rate('get-random', 20000, 'blocks/s', async () => { for (let i = 0; i < 20000; i++) await c.get((i * 7919) % 100000) })
  },
  async 'bee-put' () {
    const bee = new Hyperbee(new Hypercore(dir()), { keyEncoding: 'utf-8', valueEncoding: 'json' }); await bee.ready()
    await rate('bee-put', 2000, 'puts/s', async () => { for (let i = 0; i < 2000; i++) await bee.put(key(i), loan(i)) })
  },
  async 'bee-put-synced' () {
    const d = dir(); const bee = new Hyperbee(new Hypercore(d), { keyEncoding: 'utf-8', valueEncoding: 'json' }); await bee.ready(); const sync = syncing(d)
    await rate('bee-put-synced', 2000, 'puts/s', async () => { for (let i = 0; i < 2000; i++) { await bee.put(key(i), loan(i)); sync() } })
  },
  async 'bee-batch' () {
    const bee = new Hyperbee(new Hypercore(dir()), { keyEncoding: 'utf-8', valueEncoding: 'json' }); await bee.ready()
    await rate('bee-batch', 100000, 'puts/s', async () => { for (let k = 0; k < 10; k++) { const b = bee.batch(); for (let i = 0; i < 10000; i++) await b.put(key(k * 10000 + i), loan(i)); await b.flush() } })
    await rate('bee-get', 5000, 'gets/s', async () => { for (let i = 0; i < 5000; i++) await bee.get(key((i * 31) % 100000)) })
    await rate('bee-range', 100000, 'entries/s', async () => { for await (const e of bee.createReadStream()) e.key })
  },
  async 'replicate-pipe' () {
    const a = new Hypercore(dir()); await a.ready(); const b = blocks(1000, 100); for (let i = 0; i < 50; i++) await a.append(b)
    const c = new Hypercore(dir(), a.key); await c.ready()
    await rate('replicate-pipe', 50000, 'blocks/s', async () => {
      const s = a.replicate(true), r = c.replicate(false); s.pipe(r).pipe(s)
      await c.update({ wait: true }); await c.download({ start: 0, end: a.length }).done()
    })
  },
  async 'serve-tcp' () { await overTcp('serve-tcp') },
  async 'follow-tcp' () { await overTcp('follow-tcp') },
  async 'replicate-swarm' () {
    await inSwarm(20000, async (run) => {
      const [first, , ...warm] = (await run('read', 5)).megabytesPerSecond
      out('replicate-swarm', first, 'MB/s')
      out('replicate-swarm-warm', middle(warm), 'MB/s')
    })
  },
  async 'swarm-serve' () { await overSwarm('swarm-serve') },
  async 'swarm-follow' () { await overSwarm('swarm-follow') },
  async 'swarm-connect' () {
    await inSwarm(1, async (run) => {
      out('swarm-connect', middle((await run('connect', 'known', 15)).milliseconds), 'ms')
      out('swarm-connect-new', middle((await run('connect', 'new', 15)).milliseconds), 'ms')
    })
  },
  async 'dht-hops' () {
    const net = start('swarm-bench.mjs', 'net', 199)
    const walker = start('swarm-bench.mjs', 'walk', (await net.answer).port, 5, 40)
    const { hops, requests } = await walker.answer
    await Promise.all([net.end(), walker.ended])
    out('dht-hops', hops, 'hops')
    out('dht-requests', requests, 'requests')
  },
  // Both ends in this process, as ours.
  async 'udx-stream' () { await overUdx('udx-stream', 400) },
  async 'udx-goodput' () {
    const path = start('udp-path.mjs')
    const { ports } = await path.answer
    await overUdx('udx-goodput', 20, ports, path)
    await path.end()
  },
  // Both ends in this process, 16 calls open, and one round to warm up, as ours.
  async calls () {
    const open = (socket, isInitiator) => {
      const stream = Hypercore.createProtocolStream(isInitiator)
      stream.pipe(socket.setNoDelay()).pipe(stream)
      return new ProtomuxRPC(stream.noiseStream.userData, { protocol: 'growr/rpc', valueEncoding: c.json })
    }
    const server = tcp.createServer((socket) => open(socket, false).respond('echo', (value) => value))
    await new Promise((resolve) => server.listen(0, '127.0.0.1', resolve))
    const rpc = open(tcp.connect(server.address().port, '127.0.0.1'), true)
    const round = () => Promise.all(Array.from({ length: 16 }, async () => {
      for (let first = 0; first < 10000; first++) {
        const answer = await rpc.request('echo', { after: '9f3a61c2:2', first })
        if (answer.first !== first) throw new Error('A call got the answer to another.')
      }
    }))
    await round()
    await rate('calls', 160000, 'calls/s', round)
  },
  async 'udp-plain' () {
    const [from, to] = [dgram.createSocket('udp4'), dgram.createSocket({ type: 'udp4', recvBufferSize: 4 << 20 })]
    await new Promise((resolve) => to.bind(0, '127.0.0.1', resolve))
    const { port } = to.address()
    const datagram = Buffer.alloc(1472)
    let got = 0
    to.on('message', (message) => { got += message.length })
    const start = performance.now()
    while (performance.now() - start < 2000) {
      await Promise.all(Array.from({ length: 50 }, () => new Promise((resolve) => from.send(datagram, port, '127.0.0.1', resolve))))
      await new Promise(setImmediate)
    }
    out('udp-plain', got / 1e3 / (performance.now() - start), 'MB/s')
    from.close()
    to.close()
  }
}
const wanted = process.argv.slice(2)
for (const [name, run] of Object.entries(workloads)) if (!wanted.length || wanted.includes(name)) await run()
fs.rmSync(root, { recursive: true, force: true })
process.exit(0)
