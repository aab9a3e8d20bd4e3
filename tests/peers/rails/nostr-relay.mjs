// A Nostr relay in memory on a free port of 127.0.0.1, and nostr-tools as its client.
// It prints its address, then answers each line {"call", "args"} with one line, and ends with its input.
import { createHash } from 'node:crypto'
import { createInterface } from 'node:readline'
import { EventRepository } from '@nostr-relay/common'
import { NostrRelay } from '@nostr-relay/core'
import { Validator } from '@nostr-relay/validator'
import bolt11 from 'bolt11'
import { finalizeEvent, getPublicKey, matchFilter, nip17, nip19, nip44, nip57, sortEvents } from 'nostr-tools'
import { isReplaceableKind } from 'nostr-tools/kinds'
import { Relay, useWebSocketImplementation } from 'nostr-tools/relay'
import { WebSocket, WebSocketServer } from 'ws'

let events = []
let behaviour = 'honest'

const isSame = (one, other) => one.id === other.id ||
  (isReplaceableKind(one.kind) && one.kind === other.kind && one.pubkey === other.pubkey)

class Memory extends EventRepository {
  isSearchSupported () { return false }
  async destroy () {}
  async find (filter) { return sortEvents(events.filter(one => matchFilter(filter, one))).slice(0, filter.limit) }
  async upsert (event) {
    if (events.some(one => isSame(one, event) && one.created_at >= event.created_at)) return { isDuplicate: true }
    events = [...events.filter(one => !isSame(one, event)), event]
    return { isDuplicate: false }
  }
}

const relay = new NostrRelay(new Memory(), { filterResultCacheTtl: 0, eventHandlingResultCacheTtl: 0 })
const validator = new Validator({ maxTagValueLength: 8192 })

// Each gives the answers to a message, or nothing to leave it to the real relay.
const behaviours = {
  honest: () => null,
  stall: () => [],
  forget: (type, event) => type === 'EVENT' && [['OK', event.id, true, '']],
  refuse: (type, what) => [type === 'EVENT' ? ['OK', what.id, false, 'blocked: pay first'] : ['CLOSED', what, 'blocked']],
  huge: () => [['NOTICE', 'x'.repeat(5_000_000)]],
  flood: () => Array(5000).fill(['NOTICE', 'hello']),
  lie: (type, id) => type === 'REQ' && [
    7, [], ['EVENT', id], ...events.flatMap(one => [{ ...one, content: 'forged' }, one, one]).map(one => ['EVENT', id, one]),
    ['EOSE', id]
  ]
}

const server = new WebSocketServer({ host: '127.0.0.1', port: 0 })
server.on('connection', socket => {
  const send = message => socket.send(JSON.stringify(message))
  relay.handleConnection(socket)
  socket.on('close', () => relay.handleDisconnect(socket))
  socket.on('error', () => socket.terminate())
  socket.on('message', async bytes => {
    try {
      const answers = behaviours[behaviour](...JSON.parse(bytes))
      if (answers) answers.forEach(send)
      else await relay.handleMessage(socket, await validator.validateIncomingMessage(bytes))
    } catch (fault) {
      send(['NOTICE', fault.message])
    }
  })
})
await new Promise(resolve => server.on('listening', resolve))
const url = `ws://127.0.0.1:${server.address().port}`

useWebSocketImplementation(WebSocket)
const bytesOf = hex => Uint8Array.from(Buffer.from(hex, 'hex'))

// nostr-tools drops what has a wrong ID or signature.
async function read (filter) {
  const client = await Relay.connect(url)
  const found = []
  await new Promise(resolve => client.subscribe([filter], { onevent: one => found.push(one), oneose: resolve }))
  client.close()
  // What arrives during the question can come twice, or beside its older version. A client keeps the newest.
  const newest = sortEvents([...found])
  return found.filter(one => newest.find(other => isSame(one, other)) === one)
}

const calls = {
  read,
  behave: ({ as }) => { behaviour = as },
  inject: ({ event }) => { events.push(JSON.parse(event)) },
  wipe: () => { events = [] },
  drop: () => server.clients.forEach(socket => socket.terminate()),
  decode: ({ text }) => nip19.decode(text).data,
  decrypt: ({ secret, from, payload }) => nip44.decrypt(payload, nip44.getConversationKey(bytesOf(secret), from)),
  zapRequest: ({ secret, ...zap }) => JSON.stringify(finalizeEvent(nip57.makeZapRequest(zap), bytesOf(secret))),
  checkZap: ({ request, invoice }) => {
    const { satoshis, tagsObject } = bolt11.decode(invoice)
    const hasHash = tagsObject.purpose_commit_hash === createHash('sha256').update(request).digest('hex')
    return { fault: nip57.validateZapRequest(request), sat: satoshis, hasHash }
  },
  messages: async ({ secret }) => (await read({ kinds: [1059], '#p': [getPublicKey(bytesOf(secret))] }))
    .map(wrap => nip17.unwrapEvent(wrap, bytesOf(secret)))
}

console.log(url)
for await (const line of createInterface({ input: process.stdin })) {
  const { call, args } = JSON.parse(line)
  console.log(JSON.stringify(await calls[call](args) ?? null))
}
process.exit(0)
