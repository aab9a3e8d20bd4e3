// Receives webhooks, checks their signatures, and prints each message once.
//   node examples/webhook.mjs PORT SECRET
import { createHmac, timingSafeEqual } from 'node:crypto'
import { createServer } from 'node:http'

const [port, secret] = process.argv.slice(2)
if (!Number(port) || !secret?.startsWith('whsec_')) {
  console.error('Give a port and the secret of the webhook. "growr demo --serve" prints both.')
  process.exit(2)
}
const signingKey = Buffer.from(secret.slice('whsec_'.length), 'base64')
const AGE_MAX_SECONDS = 300
const BODY_MAX_BYTES = 65_536

// A message can come twice. Store its ID in the transaction that acts on it.
const handled = new Set()

// The signature covers the exact bytes, so check it before you parse them.
function isSigned (headers, body) {
  const { 'webhook-id': id, 'webhook-timestamp': time, 'webhook-signature': signatures = '' } = headers
  const isRecent = Math.abs(Date.now() / 1000 - Number(time)) <= AGE_MAX_SECONDS
  const mac = createHmac('sha256', signingKey).update(`${id}.${time}.`).update(body).digest('base64')
  const expected = Buffer.from(`v1,${mac}`)
  // For a day after the secret was rotated, there are two signatures.
  return isRecent && signatures.split(' ').map((text) => Buffer.from(text))
    .some((given) => given.length === expected.length && timingSafeEqual(given, expected))
}

function receive (headers, body) {
  if (!isSigned(headers, body)) return 401
  if (!handled.has(headers['webhook-id'])) {
    const { type, data } = JSON.parse(body)
    console.log(type, data.loanKey ?? '')
    handled.add(headers['webhook-id'])
  }
  return 204
}

createServer((request, response) => {
  let body = Buffer.alloc(0)
  request.on('data', (chunk) => {
    body = Buffer.concat([body, chunk])
    if (body.length > BODY_MAX_BYTES) request.destroy()
  })
  request.on('end', () => response.writeHead(receive(request.headers, body)).end())
}).listen(Number(port), '127.0.0.1', () => console.log(`Listening on port ${port}. Now run loan.mjs or retry.mjs.`))
