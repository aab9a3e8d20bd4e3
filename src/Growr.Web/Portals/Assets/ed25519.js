// Verifies an Ed25519 signature (RFC 8032) in browsers that cannot, such as Chrome before 137. It handles no secrets.
const P = 2n ** 255n - 19n
const ORDER = 2n ** 252n + 27742317777372353535851937790883648493n
const mod = (n) => (n % P + P) % P
const power = (n, e) => e ? mod(power(mod(n * n), e / 2n) * (e % 2n ? n : 1n)) : 1n
const over = (a, b) => mod(a * power(b, P - 2n))
const D = over(-121665n, 121666n)
const number = (bytes) => new Uint8Array(bytes).reduceRight((sum, byte) => sum * 256n + BigInt(byte), 0n)

// Points have extended coordinates.
function add ([x1, y1, z1, t1], [x2, y2, z2, t2]) {
  const [e, h, z, t] = [x1 * y2 + y1 * x2, y1 * y2 + x1 * x2, z1 * z2, D * t1 * t2].map(mod)
  return [e * (z - t), h * (z + t), (z - t) * (z + t), e * h].map(mod)
}

function times (n, point) {
  if (!n) return [0n, 1n, 1n, 0n]
  const even = times(n / 2n, add(point, point))
  return n % 2n ? add(even, point) : even
}

function pointOf (encoded) {
  const y = encoded % 2n ** 255n
  const square = over(y * y - 1n, D * y * y + 1n)
  const root = power(square, (P + 3n) / 8n)
  const other = root * power(2n, (P - 1n) / 4n)
  const x = [root, -root, other, -other].map(mod).find((x) => mod(x * x) === square && x % 2n === encoded >> 255n)
  return y < P && x !== undefined && [x, y, 1n, mod(x * y)]
}

export async function verify (key, signature, message) {
  const [r, s] = [signature.slice(0, 32), number(signature.slice(32))]
  const [signer, nonce] = [key, r].map(number).map(pointOf)
  if (signature.length !== 64 || s >= ORDER || !signer || !nonce) return false
  const k = number(await crypto.subtle.digest('SHA-512', Uint8Array.from([...r, ...key, ...message]))) % ORDER
  const [left, right] = [times(s, pointOf(over(4n, 5n))), add(nonce, times(k, signer))]
  return [0, 1].every((axis) => !mod(left[axis] * right[2] - right[axis] * left[2]))
}
