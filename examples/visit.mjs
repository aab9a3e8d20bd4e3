// Verifies a node's manifests, lists the first page of its directory and projects, and copies its loan books.
//   npm install protomux-rpc compact-encoding hypercore hyperbee hypercore-crypto hypercore-id-encoding
//   node examples/visit.mjs 127.0.0.1 PORT NETWORK
import assert from 'node:assert/strict'
import { createHash } from 'node:crypto'
import net from 'node:net'
import c from 'compact-encoding'
import Hyperbee from 'hyperbee'
import Hypercore from 'hypercore'
import crypto from 'hypercore-crypto'
import ids from 'hypercore-id-encoding'
import ProtomuxRPC from 'protomux-rpc'

const [host, port, network] = process.argv.slice(2)
const bytes = (text) => Buffer.from(text, 'base64url')
const BASE58 = '123456789ABCDEFGHJKLMNPQRSTUVWXYZabcdefghijkmnopqrstuvwxyz'

// A manifest is a JWS. Its issuer is a did:key, which contains the key that signs.
function verify (jws, type) {
  const parts = jws.split('.')
  const [header, manifest] = parts.slice(0, 2).map((part) => JSON.parse(bytes(part)))
  assert(header.alg === 'EdDSA' && header.typ === type && manifest.iss.startsWith('did:key:z6Mk'))
  const number = [...manifest.iss.slice(9)].reduce((sum, digit) => sum * 58n + BigInt(BASE58.indexOf(digit)), 0n)
  const key = Buffer.from(number.toString(16), 'hex').subarray(2)
  assert(crypto.verify(Buffer.from(`${parts[0]}.${parts[1]}`), bytes(parts[2]), key), 'The signature is wrong.')
  return { ...manifest, jws }
}

// Calls and books must share one Protomux.
const socket = net.connect(port, host)
const stream = Hypercore.createProtocolStream(true)
stream.pipe(socket).pipe(stream)
const rpc = new ProtomuxRPC(stream.noiseStream.userData, { protocol: 'growr/rpc', valueEncoding: c.string })
// One malformed value would crash the process with c.json, so the answers are parsed here.
const call = async (method, value) => JSON.parse(await rpc.request(method, JSON.stringify(value), { timeout: 30000 }))

const node = verify((await call('hello', {})).manifest, 'growr-node+jwt')
assert(node.network === network && node.exp > Date.now() / 1000, 'The manifest is of another network, or has expired.')
assert(node.peers.some((peer) => ids.decode(peer.key).equals(stream.noiseStream.remotePublicKey)), 'This is another node.')
console.log(`node: ${node.name}, ${node.iss}`)
for (const entry of (await call('directory', {})).entries) console.log(`directory: ${entry.id}`)

const organizations = []
let page
do {
  page = await call('organizations', { node: node.iss, after: page?.next })
  organizations.push(...page.manifests.map((jws) => verify(jws, 'growr-organization+jwt')))
} while (page.next)
const texts = organizations.sort((a, b) => (a.iss < b.iss ? -1 : 1)).map((one) => one.jws)
assert.equal(createHash('sha256').update(texts.join('\n')).digest('hex'), node.organizations.digest)

for (const { row } of (await call('findPublic', {})).projects) console.log(`project: ${row.name}, ${row.currency}`)

for (const lender of organizations) {
  const book = lender.books.find((one) => one.name === 'loans' && one.closedAt == null)
  const [key, signer] = [ids.decode(book.key), ids.decode(book.signer)]
  assert(lender.node === node.iss && Hypercore.key(signer).equals(key))
  assert(crypto.verify(Buffer.from(`growr book of\0${lender.iss}\0loans`), bytes(book.proof), signer))

  const core = new Hypercore(`books/${ids.encode(key)}`, key)
  await core.ready()
  core.replicate(stream)
  await core.update({ wait: true })
  await core.download({ start: 0, end: core.length }).done()
  const bee = new Hyperbee(core, { keyEncoding: 'utf-8', valueEncoding: 'json' })
  const months = await Array.fromAsync(bee.createReadStream({ gt: 'agg/', lt: 'agg0' }))
  console.log(`loans of ${lender.name}: ${core.contiguousLength} verified blocks, ${months.length} monthly figures`)
  await bee.close()
}
process.exit(0)
