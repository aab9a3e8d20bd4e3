// A receiver of webhooks that checks them with the reference library of Standard Webhooks.
// usage: node webhook.mjs    prints { port }; a PUT gives it the secret; answers 204 or 401; ends with its stdin
import http from 'node:http'
import { Webhook, WebhookVerificationError } from 'standardwebhooks'
import { print } from './lines.mjs'

let webhook
const server = http.createServer(async (request, response) => {
  const body = Buffer.concat(await Array.fromAsync(request))
  response.statusCode = 204
  try {
    if (request.method === 'PUT') webhook = new Webhook(body.toString())
    else webhook.verify(body, request.headers)
  } catch (error) {
    if (!(error instanceof WebhookVerificationError)) throw error
    response.statusCode = 401
  }
  response.end()
})
server.listen(0, '127.0.0.1', () => print({ port: server.address().port }))
process.stdin.on('end', () => process.exit(0)).resume()
