// What the examples share: their arguments, and one GraphQL request with safe retries.
import { randomUUID } from 'node:crypto'
import { setTimeout as sleep } from 'node:timers/promises'

export const [url, apiKey] = process.argv.slice(2)
if (!URL.canParse(url) || !apiKey) {
  console.error('Give the address of the API and a key. "growr demo --serve" prints both.')
  process.exit(2)
}

// A refusal says what to do, so only a bug, such as a TypeError, is printed with its stack.
process.on('uncaughtException', (error) => {
  console.error(error.name === 'Error' ? error.message : error)
  process.exit(1)
})

const ATTEMPTS_MAX = 5

/** Returns the value of the document's one field. A mutation takes its command ID from the variable $id. */
export async function ask (token, query, variables = {}, send = fetch) {
  // Every attempt has the same command ID, so the change happens once.
  const body = JSON.stringify({ query, variables: { id: randomUUID(), ...variables } })
  for (let attempt = 1; ; attempt++) {
    const { data, error } = await post(token, body, send)
    if (!error) return Object.values(data)[0]
    if (!error.retryable || attempt === ATTEMPTS_MAX) throw Object.assign(new Error(error.message), error)
    const seconds = error.retryAfter || 2 ** (attempt - 1)
    console.log(`${error.message} Trying again in ${seconds} s.`)
    await sleep(seconds * 1000)
  }
}

async function post (token, body, send) {
  const headers = { 'Content-Type': 'application/json', ...(token && { Authorization: `Bearer ${token}` }) }
  let response, answer
  try {
    response = await send(url, { method: 'POST', headers, body, signal: AbortSignal.timeout(60_000) })
    answer = await response.json()
  } catch (fault) {
    return { error: { message: `No answer from the API (${fault.cause?.code ?? fault.message}).`, retryable: true } }
  }
  if (answer.errors) return { error: { message: answer.errors[0].message, ...answer.errors[0].extensions } }
  if (response.ok) return answer
  // A wrong token or a rate limit stops the request before its document runs.
  return { error: { ...answer, retryAfter: Number(response.headers.get('Retry-After')) } }
}

export const shown = (money) => `${money.amount} ${money.currency}`
