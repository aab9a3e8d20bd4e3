// Pages through all loans, and saves the double-entry journal as journal.csv.
//   node examples/journal.mjs URL KEY
// Rights: READ_LOANS, READ_ACCOUNTS
import { writeFile } from 'node:fs/promises'
import { apiKey, ask, url } from './growr.mjs'

const counts = new Map()
let page
do {
  page = await ask(apiKey, `query ($after: String) { loans(first: 20, after: $after) {
    edges { node { key status } } pageInfo { hasNextPage endCursor } } }`, { after: page?.pageInfo.endCursor })
  for (const { node: loan } of page.edges) counts.set(loan.status, (counts.get(loan.status) ?? 0) + 1)
} while (page.pageInfo.hasNextPage)
for (const [status, count] of counts) console.log(`${status}: ${count}`)

// For one period, add ?from=2026-01-01&until=2026-01-31.
const response = await fetch(new URL('export/journal.csv', url), { headers: { Authorization: `Bearer ${apiKey}` } })
if (!response.ok) throw new Error((await response.json()).message)
await writeFile('journal.csv', response.body)
console.log('Saved journal.csv.')
