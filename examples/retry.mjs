// A repayment whose answer is lost is sent again, and counts once. It invents the money, so use a demo or a sandbox.
//   node examples/retry.mjs URL KEY
// Rights: READ_LOANS, RECORD_REPAYMENTS
import { randomUUID } from 'node:crypto'
import { apiKey, ask, shown } from './growr.mjs'

const running = await ask(apiKey, `{ loans(status: DISBURSED, first: 1) { edges { node {
  key repaidAmount { amount currency } } } } }`)
const before = running.edges[0]?.node
if (!before) throw new Error('Pay out a loan first.')
console.log(`Repaid before: ${shown(before.repaidAmount)}`)

// Store the command ID with your own record of the money before you send it. Then you can retry after a crash, too.
const amount = { amount: '100', currency: before.repaidAmount.currency }
const repayment = { id: randomUUID(), key: before.key, amount, proof: randomUUID() }

let requests = 0
async function loseFirstAnswer (...request) {
  const response = await fetch(...request)
  if (++requests === 1) throw new Error('lost on purpose')
  return response
}

// Without isUnusual, a second run on the same day would wait for an admin, because it has the same amount.
const { loan } = await ask(apiKey, `mutation ($id: ID!, $key: ID!, $amount: MoneyInput!, $proof: String!) {
  addRepayment(commandId: $id, loanKey: $key, amount: $amount, rail: BANK, proof: $proof, isUnusual: true) {
    loan { repaidAmount { amount currency } } } }`, repayment, loseFirstAnswer)
console.log(`Repaid after ${requests} requests for ${shown(amount)}: ${shown(loan.repaidAmount)}`)
