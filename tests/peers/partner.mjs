// Another program as a lender. It links a record and asks for debts, and prints one line for each answer.
// Arguments: the node's port, the keeper's DID, the asker's DID and seed in hex, a phone number and its code.
import assert from 'node:assert/strict'
import net from 'node:net'
import c from 'compact-encoding'
import Hypercore from 'hypercore'
import crypto from 'hypercore-crypto'
import ids from 'hypercore-id-encoding'
import ProtomuxRPC from 'protomux-rpc'

const [port, keeper, asker, seed, phone, code] = process.argv.slice(2)
const BASE58 = '123456789ABCDEFGHJKLMNPQRSTUVWXYZabcdefghijkmnopqrstuvwxyz'
const encode = (value) => Buffer.from(JSON.stringify(value)).toString('base64url')

function verify (jws, type) {
  const parts = jws.split('.')
  const [header, payload] = parts.slice(0, 2).map((part) => JSON.parse(Buffer.from(part, 'base64url')))
  const number = [...payload.iss.slice(9)].reduce((sum, digit) => sum * 58n + BigInt(BASE58.indexOf(digit)), 0n)
  const key = Buffer.from(number.toString(16), 'hex').subarray(2)
  assert(crypto.verify(Buffer.from(`${parts[0]}.${parts[1]}`), Buffer.from(parts[2], 'base64url'), key))
  assert.deepEqual([header.typ, payload.aud, payload.nonce], [type, asker, 'n-1'])
  return payload
}

const stream = Hypercore.createProtocolStream(true)
stream.pipe(net.connect(port, '127.0.0.1')).pipe(stream)
const rpc = new ProtomuxRPC(stream.noiseStream.userData, { protocol: 'growr/rpc', valueEncoding: c.string })
await stream.noiseStream.opened

async function ask (action, values, changed = {}, keys = crypto.keyPair(Buffer.from(seed, 'hex'))) {
  const header = { alg: 'EdDSA', typ: 'growr-call+jwt', kid: `${asker}#${asker.slice(8)}` }
  const peer = ids.encode(stream.noiseStream.publicKey)
  const text = `${encode(header)}.${encode({ iss: asker, aud: keeper, peer, action, arguments: values, ...changed })}`
  const call = `${text}.${crypto.sign(Buffer.from(text), keys.secretKey).toString('base64url')}`
  return rpc.request(action, JSON.stringify({ call })).then(JSON.parse, (error) => ({ refused: error.cause.code }))
}

const link = { nonce: 'n-1', phone, code }
console.log('forged', (await ask('present', link, {}, crypto.keyPair())).refused)
console.log('other connection', (await ask('present', link, { peer: ids.encode(crypto.keyPair().publicKey) })).refused)
console.log('no connection', (await ask('present', link, { peer: undefined })).refused)
const { refused, consent = '' } = await ask('present', link)
console.log('present', refused ?? verify(consent, 'growr-consent+jwt').iss)
const answer = await ask('debts', { consent })
console.log('debts', answer.refused ?? verify(answer.debts, 'growr-debts+jwt').monthly.KES)
process.exit(0)
