// Checks an answer of /books/KEY/rows against the book's key, and reads its rows. Nothing else in it is believed.
import { verifyAsync } from './ed25519.min.js'

export const ROWS_MAX = 500

const hex = bytes => Array.from(bytes, byte => byte.toString(16).padStart(2, '0')).join('')
const fromHex = text => Uint8Array.from(text.match(/../g), pair => parseInt(pair, 16))
const fromBase64 = text => Uint8Array.from(atob(text), letter => letter.charCodeAt(0))
const u64 = number => new Uint8Array(BigUint64Array.of(BigInt(number)).buffer)
const TREE = fromHex('9fac70b50ca14efc4e91c833b204e75b8b5aad8b5881bfc0adb5ef38a3275b9c')
const MANIFEST = fromHex('e64b7108eacce47cfc61ac850568f55f8b15b82ec5ed78c4ec597b036e2a1498')

function need (value) {
  if (!value) throw new Error('The proof is wrong.')
  return value
}

function join (...parts) {
  const all = new Uint8Array(parts.reduce((length, part) => length + part.length, 0))
  parts.reduce((at, part) => (all.set(part, at), at + part.length), 0)
  return all
}

// BLAKE2b with 32 bytes, RFC 7693. Browsers have none.
const IV = new BigUint64Array(['6a09e667f3bcc908', 'bb67ae8584caa73b', '3c6ef372fe94f82b', 'a54ff53a5f1d36f1',
  '510e527fade682d1', '9b05688c2b3e6c1f', '1f83d9abfb41bd6b', '5be0cd19137e2179'].map(word => BigInt('0x' + word)))
const SIGMA = ['0123456789abcdef', 'ea489fd61c02b753', 'b8c052fdae367194', '7931dcbe265a40f8', '905724afe1bc683d',
  '2c6a0b834d75fe19', 'c51fed4a0763928b', 'db7ec13950f4862a', '6fe9b308c2d714a5', 'a2847615fb9e3cd0']
  .map(row => Array.from(row, digit => parseInt(digit, 16)))
const LANES = ['048c', '159d', '26ae', '37bf', '05af', '16bc', '278d', '349e']
  .map(row => Array.from(row, digit => parseInt(digit, 16)))

export function hash (...parts) {
  const input = join(...parts)
  const blocks = Math.max(1, Math.ceil(input.length / 128))
  const words = new BigUint64Array(join(input, new Uint8Array(blocks * 128 - input.length)).buffer)
  const [state, v] = [IV.slice(), new BigUint64Array(16)]
  const turn = (word, bits) => word >> bits | word << 64n - bits
  state[0] ^= 0x01010020n
  for (let block = 0; block < blocks; block++) {
    v.set(state)
    v.set(IV, 8)
    v[12] ^= BigInt(Math.min(input.length, (block + 1) * 128))
    if (block === blocks - 1) v[14] = ~v[14]
    for (let round = 0; round < 12; round++) {
      LANES.forEach(([a, b, c, d], lane) => [[32n, 24n], [16n, 63n]].forEach(([first, second], half) => {
        v[a] += v[b] + words[block * 16 + SIGMA[round % 10][2 * lane + half]]
        v[d] = turn(v[d] ^ v[a], first)
        v[c] += v[d]
        v[b] = turn(v[b] ^ v[c], second)
      }))
    }
    state.forEach((_, i) => { state[i] ^= v[i] ^ v[i + 8] })
  }
  return new Uint8Array(state.buffer, 0, 32)
}

function zBase32 (bytes) {
  const bits = Array.from(bytes, byte => byte.toString(2).padStart(8, '0')).join('').padEnd(260, '0')
  return bits.match(/.{5}/g).map(five => 'ybndrfg8ejkmcpqxot1uwisza345h769'[parseInt(five, 2)]).join('')
}

// The roots of a tree with so many blocks, each with the number of blocks below it.
function rootsOf (length) {
  const roots = new Map()
  for (let start = 0, width = 2 ** 52; width >= 1; width /= 2) {
    if (start + width > length) continue
    roots.set(2 * start + width - 1, width)
    start += width
  }
  return roots
}

// Only the form that a node writes: version 1, one signer.
async function checkHead (key, proof, nodes, roots) {
  const [manifest, signature] = [fromBase64(proof.manifest), fromBase64(proof.signature)]
  const named = hash(MANIFEST, manifest)
  need(zBase32(named) === key && manifest.length === 70 && hex(manifest.subarray(0, 6)) === '010000010100')
  const tree = hash([2], ...[...roots.keys()].flatMap(index => {
    return [need(nodes.get(index)).hash, u64(index), u64(nodes.get(index).size)]
  }))
  const signed = join(TREE, named, tree, u64(proof.lengthBlocks), u64(proof.fork))
  need(await verifyAsync(signature.subarray(2, 66), signed, manifest.subarray(38), { zip215: false }))
  need(hex(tree) === proof.treeHash)
}

// Leads from a node, which has so many blocks below it, up to a signed root.
function climb (at, width, node, nodes, roots) {
  for (; !roots.has(at); width *= 2) {
    const isLeft = Math.floor(at / (2 * width)) % 2 === 0
    const other = need(nodes.get(isLeft ? at + 2 * width : at - 2 * width))
    const [left, right] = isLeft ? [node, other] : [other, node]
    node = { size: left.size + right.size, hash: hash([1], u64(left.size + right.size), left.hash, right.hash) }
    at += isLeft ? width : -width
  }
  need(hex(node.hash) === hex(nodes.get(at).hash))
}

// Protobuf, as far as Hyperbee's blocks use it: fields of bytes, and packed numbers.
function number (bytes, place) {
  for (let value = 0, scale = 1; ; scale *= 128) {
    const byte = bytes[place.at++]
    value += (byte & 127) * scale
    if (!(byte & 128)) return value
  }
}

function fields (bytes, wanted) {
  const found = []
  for (const place = { at: 0 }; place.at < bytes.length;) {
    const [tag, length] = [number(bytes, place), number(bytes, place)]
    if (tag >> 3 === wanted) found.push(bytes.subarray(place.at, place.at + length))
    place.at += length
  }
  return found
}

function numbers (bytes = []) {
  const all = []
  for (const place = { at: 0 }; place.at < bytes.length;) all.push(number(bytes, place))
  return all
}

// Walks the book's index in key order. A branch is skipped only behind a proven key, so no row can be left out.
function * walk (blocks, block, offset, from) {
  const level = need(fields(fields(need(blocks.get(block)), 1)[0], 1)[offset])
  const [keys, children] = [numbers(fields(level, 1)[0]), numbers(fields(level, 2)[0])]
  const text = (index, field) => new TextDecoder().decode(fields(need(blocks.get(index)), field)[0])
  const start = keys.findLastIndex(one => blocks.has(one) && text(one, 2) <= from)
  for (let i = Math.max(start, 0); i <= keys.length; i++) {
    if (children.length > 0 && i > start) yield * walk(blocks, children[2 * i], children[2 * i + 1], from)
    if (i < keys.length) yield { key: text(keys[i], 2), value: text(keys[i], 3) }
  }
}

const nodesOf = proof =>
  new Map(proof.nodes.map(node => [node.index, { size: node.sizeBytes, hash: fromHex(node.hash) }]))

// Of two answers that are proven: throws unless the later book begins with all of the earlier one.
export function checkGrown (earlier, later) {
  const [old, nodes, roots] = [nodesOf(earlier), nodesOf(later), rootsOf(later.lengthBlocks)]
  rootsOf(earlier.lengthBlocks).forEach((width, at) => climb(at, width, old.get(at), nodes, roots))
}

// The rows below a prefix, after a key if one is given. Throws unless all is proven.
export async function provenRows (key, proof, prefix, after) {
  need(Number.isSafeInteger(proof.lengthBlocks) && proof.fork === 0)
  const [nodes, roots, blocks, rows] = [nodesOf(proof), rootsOf(proof.lengthBlocks), new Map(), []]
  nodes.forEach(node => need(node.hash.length === 32 && Number.isSafeInteger(node.size)))
  await checkHead(key, proof, nodes, roots)
  for (const { index, bytes } of proof.blocks) {
    need(Number.isInteger(index) && index >= 0 && index < proof.lengthBlocks)
    const block = fromBase64(bytes)
    climb(2 * index, 1, { size: block.length, hash: hash([0], u64(block.length), block) }, nodes, roots)
    blocks.set(index, block)
  }
  if (proof.lengthBlocks < 2) return rows
  for (const row of walk(blocks, proof.lengthBlocks - 1, 0, after || prefix)) {
    if (after ? row.key <= after : row.key < prefix) continue
    if (!row.key.startsWith(prefix)) break
    if (rows.push({ key: row.key, value: JSON.parse(row.value) }) === ROWS_MAX) break
  }
  return rows
}
