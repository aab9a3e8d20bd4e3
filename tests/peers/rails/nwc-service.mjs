// The wallet's side of Nostr Wallet Connect (NIP-47), made of nostr-tools.
import * as nip04 from 'nostr-tools/nip04'
import * as nip44 from 'nostr-tools/nip44'
import { finalizeEvent, generateSecretKey, getPublicKey, setNostrWasm, verifyEvent } from 'nostr-tools/wasm'
import { initNostrWasm } from 'nostr-wasm'

setNostrWasm(await initNostrWasm())

export const methods = ['get_info', 'get_balance', 'make_invoice', 'lookup_invoice', 'list_transactions', 'pay_invoice']

const bothSchemes = 'nip44_v2 nip04'
const schemeOf = request => request.tags.find(tag => tag[0] === 'encryption')?.[1] ?? 'nip04'

export class Refusal extends Error {
  constructor (code) {
    super('Free text about Halima Njeri')
    this.code = code
  }
}

export class Connection {
  #key = generateSecretKey()
  #secret = generateSecretKey()
  #client = getPublicKey(this.#secret)
  #shared = nip44.getConversationKey(this.#key, this.#client)
  pubkey = getPublicKey(this.#key)

  uri (relay) {
    const secret = Buffer.from(this.#secret).toString('hex')
    return `nostr+walletconnect://${this.pubkey}?relay=${encodeURIComponent(relay)}&secret=${secret}`
  }

  info (now, encryption = bothSchemes) {
    const tags = encryption ? [['encryption', encryption]] : []
    return finalizeEvent({ kind: 13194, created_at: now, tags, content: methods.join(' ') }, this.#key)
  }

  // The method and parameters of a request; null for any other event.
  read (event, encryption = bothSchemes) {
    const has = (name, value) => event.tags.some(tag => tag[0] === name && tag[1] === value)
    const isRequest = event.kind === 23194 && event.pubkey === this.#client && has('p', this.pubkey) &&
      (encryption || 'nip04').includes(schemeOf(event)) && verifyEvent(event)
    if (!isRequest) return null
    return JSON.parse(schemeOf(event) === 'nip04'
      ? nip04.decrypt(this.#key, this.#client, event.content)
      : nip44.decrypt(event.content, this.#shared))
  }

  answer (request, body, key = this.#key) {
    const content = schemeOf(request) === 'nip04'
      ? nip04.encrypt(this.#key, this.#client, JSON.stringify(body))
      : nip44.encrypt(JSON.stringify(body), this.#shared)
    const tags = [['p', this.#client], ['e', request.id]]
    return finalizeEvent({ kind: 23195, created_at: request.created_at, tags, content }, key)
  }
}

export async function bodyOf (method, work) {
  try {
    return { result_type: method, error: null, result: await work() }
  } catch (fault) {
    if (!(fault instanceof Refusal)) throw fault
    return { result_type: method, error: { code: fault.code, message: fault.message }, result: null }
  }
}

export function pageOf (transactions, { from = 0, until = Infinity, offset = 0, limit = 50, unpaid, type }, max = 50) {
  return transactions
    .filter(one => (unpaid || 'settled_at' in one) && (!type || one.type === type))
    .filter(one => one.created_at >= from && one.created_at <= until)
    .reverse().sort((a, b) => b.created_at - a.created_at)
    .slice(offset, offset + Math.min(limit, max))
}
