// A mail server (the published smtp-server) that takes only OAuth, and its token service, as Microsoft 365 has them.
// Usage: node oauth-mail.mjs CLIENT-ID SECRET MAILBOX. First line: where they listen. It prints each mail and refusal.
// { "do": "revoke" } on stdin: the tokens so far count no longer.
import { randomUUID } from 'node:crypto'
import http from 'node:http'
import { text } from 'node:stream/consumers'
import { SMTPServer } from 'smtp-server'
import { commands, print } from './lines.mjs'

const [client, secret, mailbox] = process.argv.slice(2)
const valid = new Set()
let issued = 0

const smtp = new SMTPServer({
  hideSTARTTLS: true,
  allowInsecureAuth: true,
  authMethods: ['XOAUTH2'],
  onAuth: ({ username, accessToken }, session, done) => {
    if (username === mailbox && valid.has(accessToken)) return done(null, { user: mailbox })
    print({ refused: 'token' })
    done(Object.assign(new Error('5.7.3 Authentication unsuccessful'), { responseCode: 535 }))
  },
  onData: async (stream, session, done) => {
    const mail = await text(stream)
    done()
    print({ mail, issued })
  }
})

const tokens = http.createServer(async (request, response) => {
  const asked = Object.fromEntries(new URLSearchParams(await text(request)))
  const answer = (status, body) => response.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify(body))
  if (asked.grant_type !== 'client_credentials' || asked.scope !== 'https://outlook.office365.com/.default') {
    return answer(400, { error: 'invalid_scope', error_codes: [1002012] })
  }
  if (asked.client_id !== client || asked.client_secret !== secret) {
    return answer(401, { error: 'invalid_client', error_codes: [7000215] })
  }
  const token = randomUUID()
  valid.add(token)
  issued++
  answer(200, { token_type: 'Bearer', expires_in: 3599, access_token: token })
})

smtp.listen(0, '127.0.0.1', () => tokens.listen(0, '127.0.0.1', () =>
  print({ smtp: smtp.server.address().port, tokens: tokens.address().port })))
for await (const command of commands()) {
  valid.clear()
  print({ done: command.do })
}
process.exit()
