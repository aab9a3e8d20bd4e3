// Simulated Lightning wallets behind Nostr Wallet Connect, on regtest. Each has its own relay, which can lie, and a
// payee with a Lightning address. A wallet's time is that of the last request, so it follows the node's clock.
//
//   node nwc-wallet.mjs            prints its address, and ends with its standard input
//   POST /wallets                  makes a wallet; POST /wallets/ID/ACTION runs one of `actions` below
//
// The action `mode` replaces the wallet's faults:
//   profile     a name in nwc-profiles.mjs, which stays until another is named; at first the wallet follows NIP-47
//   listed      fields that replace those of each listed entry; `listsNothing`
//   relay       'closed' | 'stalls' | 'forgets' (says OK) | 'huge' | 'chatters' | 'refuses'
//   silent      true, or methods: requests are kept until `catchUp`
//   mute        methods that are carried out without an answer
//   hangsUp     the relay closes instead of leaving a request unanswered, so that a test need not wait
//   deleted     how many of its first connections no longer answer
//   errors      { method: code }
//   forged      'key' | 'request' | 'signature': a false answer comes before the true one
//   encryption  the tag of the info event; '' for none
//   methods     those that the connection may use
//   invoice     what is wrong in its own invoices: { amount, network, description_hash, expiry, age, preimage }
//   pay         'failed' | 'pending' | 'expired' | 'false-preimage'; `payError` answers even a success
//   slow        the answer to pay_invoice waits for the action `fail`
//   lostMsat    what is missing from its balance, which only a wallet with a profile tells
//   feeMsat     the routing fee; `ignoresMaxFee`, `feeOnlyInLookup`
//   pageMax     the longest page; `ignoresOffset`; `shifts`, `grows`: entries that go or come after the next page
//   payee       { pr, invoice, terms, error, huge }: what the Lightning address answers instead
import { randomBytes } from 'node:crypto'
import { once } from 'node:events'
import http from 'node:http'
import { text } from 'node:stream/consumers'
import bolt11 from 'bolt11'
import { encodeBytes } from 'nostr-tools/nip19'
import { generateSecretKey } from 'nostr-tools/pure'
import { WebSocketServer } from 'ws'
import { profileOf, sha256 } from './nwc-profiles.mjs'
import { bodyOf, Connection, methods, pageOf, Refusal } from './nwc-service.mjs'

const random = () => randomBytes(32).toString('hex')
const hashOf = preimage => sha256(Buffer.from(preimage, 'hex'))
const wallets = new Map()
const invoices = new Map() // of all wallets and payees, by their text
const preimages = new Map()

function invoiceOf (key, now, wish) {
  const { amount, description = '', description_hash, expiry = 3600, age = 0, preimage = random() } = wish
  const [payment_hash, created_at] = [hashOf(preimage), now - age]
  const tags = Object.entries({
    payment_hash,
    ...description_hash ? { purpose_commit_hash: description_hash } : { description },
    payment_secret: random(),
    expire_time: expiry
  }).map(([tagName, data]) => ({ tagName, data }))
  const network = { bech32: wish.network ?? 'bcrt', pubKeyHash: 0x6f, scriptHash: 0xc4, validWitnessVersions: [0] }
  const unsigned = bolt11.encode({ network, millisatoshis: amount && `${amount}`, timestamp: created_at, tags })
  const invoice = bolt11.sign(unsigned, key).paymentRequest
  const made = { type: 'incoming', state: 'pending', invoice, description, description_hash, payment_hash, amount }
  invoices.set(invoice, Object.assign(made, { fees_paid: 0, created_at, expires_at: created_at + expiry }))
  preimages.set(payment_hash, preimage)
  return made
}

class Wallet {
  id = `w${wallets.size}`
  key = random()
  payeeKey = random()
  now = Math.floor(Date.now() / 1000)
  mode = {}
  connections = []
  transactions = []
  requests = []
  kept = []
  fetched = []
  done = new Map() // the result or error of each request, by its ID

  get profile () {
    return profileOf(this.mode.profile)
  }

  get encryption () {
    return this.mode.encryption ?? this.profile.encryption
  }

  find (what) {
    return this.transactions.findLast(one => one.payment_hash === what || one.invoice === what.toLowerCase())
  }

  settle (one, changes) {
    const preimage = preimages.get(one.payment_hash)
    return Object.assign(one, { state: 'settled', settled_at: this.now, preimage }, changes)
  }

  get_info () {
    return { network: 'regtest', methods: this.mode.methods ?? methods }
  }

  get_balance () {
    if (!this.mode.profile) throw new Refusal('RESTRICTED')
    const moved = this.transactions
      .filter(one => one.state === 'settled' || (one.state !== 'failed' && one.type === 'outgoing'))
      .reduce((sum, one) => sum + (one.type === 'incoming' ? one.amount : -one.amount) - one.fees_paid, 0)
    return { balance: 1e9 + moved - (this.mode.lostMsat ?? 0) }
  }

  make_invoice (wish) {
    this.transactions.push(invoiceOf(this.key, this.now, { ...this.profile.made(wish), ...this.mode.invoice }))
    return { ...this.transactions.at(-1), amount: wish.amount }
  }

  lookup_invoice ({ payment_hash, invoice }) {
    const known = this.find(payment_hash ?? invoice) ??
      (this.profile.knowsPayees && invoices.values().find(one => one.payment_hash === payment_hash))
    const found = known && this.profile.found(known, this.now, preimages.get(known.payment_hash))
    if (!found) throw new Refusal(this.profile.notFound)
    return found
  }

  list_transactions (wish) {
    const kept = this.transactions.map(one => this.profile.kept(one, this.now)).filter(Boolean)
    const page = pageOf(kept, this.mode.ignoresOffset ? { ...wish, offset: 0 } : wish, this.mode.pageMax)
    const { shifts = 0, grows = 0, ...rest } = this.mode
    this.transactions = this.transactions.filter(one => !page.slice(0, shifts).includes(one))
    actions.others(this, { count: grows, type: 'incoming', amount: 1000 })
    this.mode = rest
    const shown = page.map(one => ({ ...this.profile.listed(one), ...this.mode.listed }))
    return { transactions: this.mode.listsNothing ? [] : shown }
  }

  pay_invoice ({ invoice, max_fee = Infinity }) {
    const { pay, payError, feeMsat = 0, ignoresMaxFee, feeOnlyInLookup } = this.mode
    const [theirs, earlier] = [invoices.get(invoice), this.find(invoice)]
    const { paysByRequest, paid, failed } = this.profile
    const isKnown = !paysByRequest && earlier?.type === 'outgoing' && earlier.state !== 'failed'
    if (!theirs || theirs.expires_at < this.now || isKnown)
      throw new Refusal(payError ?? failed)
    if (pay === 'false-preimage') return { preimage: random() }
    const ours = { ...theirs, type: 'outgoing', state: pay ?? 'failed', created_at: this.now }
    delete ours.preimage
    delete ours.settled_at
    this.transactions.push(ours)
    if (feeMsat > max_fee && !ignoresMaxFee) throw new Refusal('FEE_LIMIT_EXCEEDED')
    if (pay || (theirs.state === 'settled' && !paysByRequest)) throw new Refusal(payError ?? failed)
    this.settle(theirs)
    this.settle(ours, { fees_paid: feeMsat })
    if (payError) throw new Refusal(payError)
    return paid?.(ours) ?? { preimage: ours.preimage, fees_paid: feeOnlyInLookup ? undefined : feeMsat }
  }

  carryOut ({ id, method, params }) {
    if (this.done.has(id) && !this.profile.paysByRequest) return null
    this.done.set(id, this.done.get(id))
    return bodyOf(method, () => {
      if (this.mode.errors?.[method]) throw new Refusal(this.mode.errors[method])
      if (!(this.mode.methods ?? methods).includes(method)) throw new Refusal('RESTRICTED')
      this.done.set(id, this.done.get(id) ?? new Promise(resolve => resolve(this[method](params))))
      return this.done.get(id)
    })
  }

  // The events that answer a request.
  async hear (event, socket) {
    const [connection, asked] = this.connections.slice(this.mode.deleted)
      .map(one => [one, one.read(event, this.encryption)]).find(([, read]) => read) ?? []
    if (!connection) return []
    const [request, { silent, mute, forged }] = [{ ...asked, id: event.id }, this.mode]
    if (!this.requests.some(one => one.id === event.id)) this.now = event.created_at
    this.requests.push(request)
    if (silent === true || silent?.includes?.(request.method)) {
      this.kept.push(request)
      return []
    }
    const body = await this.carryOut(request)
    if (!body || mute?.includes(request.method)) return []
    if (this.mode.slow && request.method === 'pay_invoice')
      await new Promise(resolve => (this.waiting = { resolve, socket, invoice: request.params.invoice }))
    const lie = { result_type: request.method, error: { code: 'FORGED', message: '' } }
    const forgery = {
      key: () => connection.answer(event, lie, generateSecretKey()),
      request: () => connection.answer({ ...event, id: random() }, lie),
      signature: () => ({ ...connection.answer(event, lie), sig: random() + random() })
    }[forged]
    return [...forgery ? [forgery()] : [], connection.answer(event, body)]
  }

  // LUD-06 and LUD-16.
  payee (amount) {
    const { pr, invoice, terms, error, huge } = this.mode.payee ?? {}
    const metadata = JSON.stringify([['text/plain', huge ? 'x'.repeat(3e6) : 'A payee']])
    if (error) return { status: 'ERROR', reason: 'Free text about Halima Njeri' }
    if (!amount) {
      const callback = `http://${host()}/.well-known/lnurlp/${this.id}?step=2`
      return { tag: 'payRequest', callback, metadata, minSendable: 1000, maxSendable: 1e11, ...terms }
    }
    this.fetched.push(pr ?? actions.invoice(this, { amount, description_hash: sha256(metadata), ...invoice }).invoice)
    return { pr: this.fetched.at(-1), routes: [] }
  }
}

const actions = {
  connect (wallet) {
    wallet.connections.push(new Connection())
    return {
      id: wallet.id,
      connection: wallet.connections.at(-1).uri(`ws://${host()}/${wallet.id}`),
      address: `${wallet.id}@${host()}`,
      lnurl: encodeBytes('lnurl', Buffer.from(`http://${host()}/.well-known/lnurlp/${wallet.id}`))
    }
  },
  mode: (wallet, mode) => (wallet.mode = { profile: wallet.mode.profile, ...mode }),
  settle: (wallet, { invoice, changes }) => wallet.settle(wallet.find(invoice), changes),
  change: (wallet, { invoice, changes }) => Object.assign(wallet.find(invoice), changes),
  invoice: (wallet, wish) => invoiceOf(wallet.payeeKey, wallet.now, wish),
  // Payments that the wallet's owner makes or gets without the node.
  others: (wallet, { count, type, amount }) => Array.from({ length: count }, random).map(preimage => {
    const one = { type, amount, fees_paid: 0, payment_hash: hashOf(preimage), created_at: wallet.now }
    wallet.transactions.push(wallet.settle(one, { preimage }))
    return one.payment_hash
  }),
  // Ends when the node has read the answer, and so hangs up.
  async fail (wallet) {
    const { resolve, socket, invoice } = wallet.waiting
    wallet.find(invoice).state = 'failed'
    resolve()
    await once(socket, 'close')
    return {}
  },
  catchUp: wallet => Promise.all(wallet.kept.splice(0).map(request => wallet.carryOut(request))),
  state: ({ transactions, requests, fetched }) => ({ transactions, requests, fetched })
}

async function respond (request) {
  const url = new URL(request.url, 'http://127.0.0.1')
  const [, first, second, third] = url.pathname.split('/')
  if (first === '.well-known') return wallets.get(third).payee(+url.searchParams.get('amount'))
  if (second) return actions[third](wallets.get(second), JSON.parse(await text(request)))
  const wallet = new Wallet()
  wallets.set(wallet.id, wallet)
  return actions.connect(wallet)
}

const server = http.createServer((request, response) => respond(request).then(
  body => response.end(JSON.stringify(body)), fault => response.writeHead(500).end(fault.stack)))
const host = () => `127.0.0.1:${server.address().port}`

// This relay matches only kinds, so the node must check everything else itself.
new WebSocketServer({ server }).on('connection', (socket, { url }) => {
  const [wallet, listening] = [wallets.get(url.slice(1)), new Set()]
  const say = (...message) => socket.send(JSON.stringify(message))
  socket.on('error', () => socket.terminate())
  socket.on('message', async bytes => {
    const [[verb, subject, filter], relay] = [JSON.parse(bytes), wallet ? wallet.mode.relay : 'closed']
    if (relay === 'closed') return socket.terminate()
    if (relay === 'stalls') return
    if (relay === 'huge') return say('NOTICE', 'x'.repeat(3e6))
    if (relay === 'chatters') return Array.from({ length: 5000 }, () => say('NOTICE', 'x'.repeat(1000)))
    if (verb === 'CLOSE') listening.delete(subject)
    if (verb === 'REQ') {
      if (filter.kinds.includes(23195)) listening.add(subject)
      if (filter.kinds.includes(13194))
        for (const one of wallet.connections) say('EVENT', subject, one.info(wallet.now, wallet.encryption))
      say('EOSE', subject)
    }
    if (verb !== 'EVENT') return
    if (relay === 'refuses') return say('OK', subject.id, false, 'invalid: ephemeral event expired')
    say('OK', subject.id, true, '')
    if (relay === 'forgets') return
    const answers = await wallet.hear(subject, socket)
    if (answers.length === 0 && wallet.mode.hangsUp) socket.terminate()
    for (const answer of answers) for (const id of listening) say('EVENT', id, answer)
  })
})

server.keepAliveTimeout = 0
server.listen(0, '127.0.0.1', () => console.log(`wallets at http://${host()}/`))
process.stdin.on('end', () => process.exit()).resume()
