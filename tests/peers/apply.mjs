// Applying for a loan on the stack the original node was written in: MoleculerJS services behind moleculer-web, signatures by jose, the
// journal and the public book as hyperbees. Does for an application what our node does, for Growr.Benchmarks: nothing is answered before
// it is synced, every change is in an audit log, and a repeated command gets its first answer.
// usage: node apply.mjs LOANS    begins with so many loans in the project "main";
//   reads [[uri, token], ...], the status lists, as a line; prints { port }; ends with its stdin
//   POST /sessions     { }                                         a signed-in borrower: { token, user }
//   POST /requests     { projectKey }                              what to show: { requestId, nonce, audience }
//   POST /applications { commandId, requestId, projectKey, amount, duration, presentations: [{ credentialId, text }] }    the loan, or 422 with reasons
import crypto from 'node:crypto'
import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import readline from 'node:readline'
import zlib from 'node:zlib'
import Corestore from 'corestore'
import Validator from 'fastest-validator'
import Hyperbee from 'hyperbee'
import { CompactSign, base64url, compactVerify, exportJWK, generateKeyPair, importJWK } from 'jose'
import { ServiceBroker, Errors } from 'moleculer'
import ApiGateway from 'moleculer-web'
import { promisify } from 'node:util'
import { print } from './lines.mjs'

const decoder = new TextDecoder()
const algorithms = ['EdDSA', 'ES256']
const directory = fs.mkdtempSync(path.join(os.tmpdir(), 'apply-'))
process.once('exit', () => fs.rmSync(directory, { recursive: true, force: true }))
const now = () => Math.floor(Date.now() / 1000)
const json = (bytes) => JSON.parse(decoder.decode(bytes))
const sha256 = (text) => crypto.createHash('sha256').update(text).digest('base64url')
const id = () => crypto.randomBytes(16).toString('hex')

// The storage does not sync what it writes, ours does: so its log is synced after each write, by a thread of its own.
const fdatasync = promisify(fs.fdatasync)
const log = { name: null, file: null }
const sync = () => {
  const name = fs.readdirSync(path.join(directory, 'db')).filter(name => name.endsWith('.log')).sort().pop()
  if (name !== log.name) Object.assign(log, { name, file: fs.openSync(path.join(directory, 'db', name), 'r+') })
  return fdatasync(log.file)
}

// What waits is written together, so that a hundred applications at once cost one flush and not a hundred.
class Writer {
  constructor (bee) { this.bee = bee; this.waiting = []; this.running = null }

  write (entries) {
    return new Promise((resolve, reject) => { this.waiting.push({ entries, resolve, reject }); this.running ??= this.run() })
  }

  async run () {
    while (this.waiting.length > 0) {
      const taken = this.waiting.splice(0)
      try {
        const batch = this.bee.batch()
        for (const { entries } of taken) for (const [key, value] of entries) await batch.put(key, value)
        await batch.flush()
        await sync()
        for (const { resolve } of taken) resolve()
      } catch (error) { for (const { reject } of taken) reject(error) }
    }
    this.running = null
  }
}

// did:key of an Ed25519 key, as a key; the same few issuers come again and again.
const issuers = new Map()
const alphabet = '123456789ABCDEFGHJKLMNPQRSTUVWXYZabcdefghijkmnopqrstuvwxyz'
const base58 = (text) => {
  let number = 0n
  for (const character of text) number = number * 58n + BigInt(alphabet.indexOf(character))
  return Buffer.from(number.toString(16).padStart(68, '0'), 'hex')
}
const issuerKey = async (did) => {
  if (!issuers.has(did)) {
    const bytes = base58(did.slice('did:key:z'.length))
    if (bytes[0] !== 0xed || bytes[1] !== 0x01 || bytes.length !== 34) throw new Error('IssuerUnresolved')
    issuers.set(did, await importJWK({ kty: 'OKP', crv: 'Ed25519', x: bytes.subarray(2).toString('base64url') }, 'EdDSA'))
  }
  return issuers.get(did)
}

// Lists of two bits a credential, each verified when it comes.
const statuses = new Map()
const keepStatusList = async (uri, token) => {
  const { kid } = json(base64url.decode(token.slice(0, token.indexOf('.'))))
  const list = json((await compactVerify(token, await issuerKey(kid.slice(0, kid.indexOf('#'))), { algorithms })).payload)
  if (list.sub !== uri || list.status_list.bits !== 2) throw new Error('StatusList')
  statuses.set(uri, { bytes: zlib.inflateSync(base64url.decode(list.status_list.lst)), ends: list.exp })
}
const holds = ({ status_list: { uri, idx } }) => {
  const list = statuses.get(uri)
  return list !== undefined && now() < list.ends && ((list.bytes[idx >> 2] >> ((idx & 3) * 2)) & 3) === 0
}

// What the claims of a category must look like, of those that are shown.
const validator = new Validator()
const date = { type: 'string', pattern: /^\d{4}-\d\d-\d\d$/, optional: true }
const text = { type: 'string', max: 200, optional: true }
const schemas = {
  'urn:growr:credential:kyc:1': validator.compile({
    $$strict: true, given_name: text, family_name: text, birthdate: date, checked_at: date, aml_clear: { type: 'boolean', optional: true },
    kyc_level: { type: 'enum', values: ['BASIC', 'STANDARD', 'ENHANCED'], optional: true }, address: { type: 'object', optional: true }
  }),
  'urn:growr:credential:community-membership:1': validator.compile({
    $$strict: true, organization_did: text, role: text, member_since: date, standing: { type: 'enum', values: ['GOOD', 'PROBATION', 'SUSPENDED'], optional: true }
  })
}
const registered = new Set(['iss', 'iat', 'nbf', 'exp', 'vct', 'cnf', 'status', 'sub'])

// One presentation: the issuer's signature, every disclosure, the times and the holder's proof. Gives the claims and who holds them.
const verify = async (text, { nonce, audience }, failures) => {
  const parts = text.split('~')
  const [issuerJwt, binding] = [parts[0], parts.at(-1)]
  const { kid } = json(base64url.decode(issuerJwt.slice(0, issuerJwt.indexOf('.'))))
  const require = (holds, reason) => { if (!holds) failures.push(reason) }
  const issuer = kid.slice(0, kid.indexOf('#'))
  const { payload, protectedHeader } = await compactVerify(issuerJwt, await issuerKey(issuer), { algorithms })
  require(protectedHeader.typ === 'dc+sd-jwt', 'TypeNotAllowed')
  const credential = json(payload)
  require(credential.iss === issuer, 'IssuerIsNotSigner')
  const disclosed = new Map(parts.slice(1, -1).map((encoded) => [sha256(encoded), json(base64url.decode(encoded))]))
  require(disclosed.size === parts.length - 2, 'DisclosedTwice')
  let placed = 0
  const rebuild = (node) => {
    if (Array.isArray(node)) {
      return node.flatMap((element) => {
        if (typeof element?.['...'] !== 'string') return [rebuild(element)]
        const found = disclosed.get(element['...'])
        if (found === undefined) return []
        placed++
        return [rebuild(found[1])]
      })
    }
    if (node === null || typeof node !== 'object') return node
    const rebuilt = {}
    for (const [name, value] of Object.entries(node)) if (name !== '_sd' && name !== '_sd_alg') rebuilt[name] = rebuild(value)
    for (const digest of node._sd ?? []) {
      const found = disclosed.get(digest)
      if (found === undefined) continue
      require(!(found[1] in rebuilt), 'ClaimTwice')
      rebuilt[found[1]] = rebuild(found[2])
      placed++
    }
    return rebuilt
  }
  const claims = rebuild(credential)
  require(placed === disclosed.size, 'DisclosureNotReferenced')
  require(holds(credential.status), 'Revoked')
  const shown = Object.fromEntries(Object.entries(claims).filter(([name]) => !registered.has(name)))
  require(schemas[credential.vct]?.(shown) === true, 'Schema')
  const time = now()
  require(time < credential.exp + 60 && time + 60 >= (credential.nbf ?? credential.iat), 'OutOfTime')
  const holder = credential.cnf.jwk
  const bound = await compactVerify(binding, await importJWK(holder, holder.kty === 'OKP' ? 'EdDSA' : 'ES256'), { algorithms })
  const proof = json(bound.payload)
  require(bound.protectedHeader.typ === 'kb+jwt' && proof.aud === audience && proof.nonce === nonce, 'KeyBinding')
  require(Math.abs(time - proof.iat) <= 300, 'KeyBindingTime')
  require(proof.sd_hash === sha256(text.slice(0, text.lastIndexOf('~') + 1)), 'KeyBindingOtherPresentation')
  return { claims, holder: holder.x, type: credential.vct }
}

const age = (birthdate, on) => Math.floor((on - Date.parse(birthdate)) / 31_556_952_000)
const instalments = (amount, count) => {
  const rows = []
  for (let i = 0, left = amount; i < count; i++) {
    const principal = i === count - 1 ? left : Math.round(amount / count)
    rows.push({ number: i + 1, principal, interest: Math.round(left * 0.18 / 12) })
    left -= principal
  }
  return rows
}

const store = new Corestore(directory)
const bee = (name) => new Hyperbee(store.get({ name }), { keyEncoding: 'utf-8', valueEncoding: 'json' })
const [journal, book] = [new Writer(bee('journal')), new Writer(bee('loans'))]
const { privateKey, publicKey } = await generateKeyPair('EdDSA', { extractable: true })
const audience = `did:jwk:${Buffer.from(JSON.stringify(await exportJWK(publicKey))).toString('base64url')}`
const broker = new ServiceBroker({ logger: false })
for await (const line of readline.createInterface({ input: process.stdin })) {
  for (const [uri, token] of JSON.parse(line)) await keepStatusList(uri, token)
  break
}

// Who did what, when, and what came of it: each entry names the one before by its hash.
let last = ''
let entries = 0
const audited = (actor, action, target, outcome) => {
  const entry = { seq: ++entries, at: now(), actor, action, target, outcome, prev: last }
  last = sha256(JSON.stringify(entry))
  return [`audit/${String(entry.seq).padStart(12, '0')}`, { ...entry, hash: last }]
}

broker.createService({
  name: 'sessions',
  actions: {
    open () {
      const session = { token: id() + id(), user: id() }
      sessions.set(session.token, session.user)
      return session
    }
  }
})
const sessions = new Map()

broker.createService({
  name: 'verification',
  actions: {
    async request (ctx) {
      const request = { requestId: id(), nonce: crypto.randomBytes(16).toString('base64url'), audience }
      requests.set(request.requestId, { ...request, user: ctx.meta.user, projectKey: ctx.params.projectKey, ends: now() + 600 })
      await journal.write([[`request/${request.requestId}`, request], audited(ctx.meta.user, 'request', request.requestId, 'done')])
      return request
    },
    async validate (ctx) {
      const { requestId, projectKey, presentations, loan } = ctx.params
      const request = requests.get(requestId)
      if (request?.user !== ctx.meta.user || request.projectKey !== projectKey || request.used || now() >= request.ends) {
        throw new Errors.MoleculerClientError('There is no such request.', 422, 'VC_INVALID')
      }
      request.used = true
      const failures = []
      const shown = {}
      await Promise.all(presentations.map(async ({ credentialId, text }) => { shown[credentialId] = await verify(text, request, failures) }))
      if (new Set(Object.values(shown).map(({ holder }) => holder)).size !== 1) failures.push('SeveralHolders')
      const { kyc, mem } = shown
      if (!kyc?.type.includes('kyc') || !mem?.type.includes('community-membership')) failures.push('NotPresented')
      else {
        if (!(age(kyc.claims.birthdate, Date.now()) >= 18)) failures.push('age')
        if (kyc.claims.aml_clear !== true) failures.push('aml')
        if (mem.claims.standing !== 'GOOD') failures.push('standing')
      }
      const result = { resultId: id(), requestId, projectKey, subject: ctx.meta.user, loan, eligible: failures.length === 0, failures, iat: now(), exp: now() + 600 }
      const signature = await new CompactSign(new TextEncoder().encode(JSON.stringify(result)))
        .setProtectedHeader({ alg: 'EdDSA', typ: 'result+jwt' }).sign(privateKey)
      await journal.write([[`used/${requestId}`, { signature }]])
      return { eligible: result.eligible, failures, signature }
    }
  }
})
const requests = new Map()

broker.createService({
  name: 'loans',
  actions: {
    async apply (ctx) {
      const { commandId, projectKey, amount, duration } = ctx.params
      const command = `${ctx.meta.user}/${commandId}`
      const content = sha256(JSON.stringify(ctx.params))
      const earlier = commands.get(command)
      if (earlier !== undefined) {
        if (earlier.content === content) return earlier.loan
        throw new Errors.MoleculerClientError('This command id was used for something else.', 409, 'CONFLICT')
      }
      if (amount + (lent.get(projectKey) ?? 0) > 5_000_000_000) throw new Errors.MoleculerClientError('The project is used up.', 422, 'LIMIT_EXCEEDED')
      const own = `${ctx.meta.user}/${projectKey}`
      if (open.has(own)) throw new Errors.MoleculerClientError('There is an open application.', 422, 'DUPLICATE')
      open.add(own)
      const schedule = instalments(amount, duration)
      const { eligible, failures, signature } = await ctx.call('verification.validate', { ...ctx.params, loan: { amount, duration, largest: schedule[0].principal + schedule[0].interest } })
      if (!eligible) { open.delete(own); throw new Errors.MoleculerClientError('Not eligible.', 422, 'NOT_ELIGIBLE', failures) }
      const loan = { key: id(), projectKey, amount, duration, status: 'DRAFT', appliedAt: now(), schedule, signature }
      lent.set(projectKey, amount + (lent.get(projectKey) ?? 0))
      await journal.write([[`loan/${loan.key}`, { ...loan, user: ctx.meta.user, commandId, content }], audited(ctx.meta.user, 'apply', loan.key, 'done')])
      await book.write([[`loan/${loan.key}`, { key: loan.key, projectKey, amount, duration, status: loan.status, appliedAt: loan.appliedAt }]])
      commands.set(command, { content, loan })
      return loan
    }
  }
})
const open = new Set()
const lent = new Map()
const commands = new Map()

for (let left = Number(process.argv[2]); left > 0; left -= 1000) {
  const loans = Array.from({ length: Math.min(left, 1000) },
    () => ({ key: id(), projectKey: 'main', amount: 20_000, duration: 6, status: 'DRAFT', appliedAt: now() }))
  const whole = loans.map((loan) => ({ ...loan, user: id(), schedule: instalments(loan.amount, loan.duration) }))
  for (const loan of whole) {
    open.add(`${loan.user}/main`)
    lent.set('main', loan.amount + (lent.get('main') ?? 0))
    commands.set(`${loan.user}/earlier`, { content: sha256(loan.key), loan })
  }
  await journal.write(whole.map((loan) => [`loan/${loan.key}`, loan]))
  await book.write(loans.map((loan) => [`loan/${loan.key}`, loan]))
}

const web = broker.createService({
  name: 'web',
  mixins: [ApiGateway],
  settings: {
    port: 0,
    ip: '127.0.0.1',
    routes: [
      { path: '/sessions', aliases: { 'POST /': 'sessions.open' }, bodyParsers: { json: true } },
      { path: '/', authorization: true, bodyParsers: { json: true }, aliases: { 'POST requests': 'verification.request', 'POST applications': 'loans.apply' } }
    ]
  },
  methods: {
    authorize (ctx, _, request) {
      const user = sessions.get(request.headers.authorization?.slice('Bearer '.length))
      if (user === undefined) throw new Errors.MoleculerClientError('Sign in.', 401, 'UNAUTHENTICATED')
      ctx.meta.user = user
    }
  }
})
await broker.start()
print({ port: web.server.address().port })
await new Promise((resolve) => process.stdin.resume().once('end', resolve))
await broker.stop()
await store.close()
