// A loan from a new member to its repayment. It invents both, so use a demo or a sandbox.
//   node examples/loan.mjs URL KEY [PHONE]
// Rights: MANAGE_MEMBERS, ISSUE_CREDENTIALS, DECIDE_LOANS, RECORD_PAYOUTS, READ_LOANS, RECORD_REPAYMENTS
import { randomUUID } from 'node:crypto'
import { createInterface } from 'node:readline/promises'
import { apiKey, ask, shown } from './growr.mjs'

// Your server adds the member, who registers in your app and chooses a PIN.
const { phone, otp, user } = await addMember(process.argv[4])
const pin = '4829'
const { accessToken: borrower } = await ask(null, `mutation ($id: ID!, $phone: String!, $otp: String!, $pin: String!) {
  registerBorrower(commandId: $id, phone: $phone, otp: $otp, pin: $pin) { accessToken } }`,
{ phone, otp: otp ?? await typedCode(), pin })
console.log(`Registered ${phone}.`)

// Your server vouches for the member.
const category = 'community-membership'
const { issuer } = await ask(apiKey, `{ getOffer(category: "${category}") { issuer } }`)
const claims = { organization_did: issuer, role: 'MEMBER', member_since: '2024-03-11', standing: 'GOOD' }
await ask(apiKey, `mutation ($id: ID!, $credential: NewCredentialInput!) {
  issueVC(commandId: $id, credential: $credential) { id } }`, { credential: { category, borrowerId: user.id, claims } })
console.log('Issued a membership credential.')

// The borrower chooses an offer, shows the credential and applies.
const offers = await ask(borrower, `{ offersForMe { edges { node { missing { type }
  project { key offer { name loanMinDuration loanMinAmount { amount currency } } } } } } }`)
const project = offers.edges.find(({ node }) => node.missing.length === 0)?.node.project
if (!project) throw new Error('Activate and fund a project that asks only for a membership.')
const { name, loanMinAmount: amount, loanMinDuration: duration } = project.offer
const { id: requestId } = await ask(borrower, `mutation ($id: ID!, $key: ID!) {
  createPresentationRequest(commandId: $id, projectKey: $key) { id } }`, { key: project.key })
const { presentations } = await ask(borrower, `mutation ($id: ID!, $requestId: ID!) {
  createVCPresentation(commandId: $id, requestId: $requestId) { presentations { credentialId text } } }`, { requestId })
const { key, status } = await ask(borrower, `mutation ($id: ID!, $application: LoanFormInput!) {
  applyForLoan(commandId: $id, application: $application) { key status } }`,
{ application: { projectKey: project.key, amount, duration, requestId, presentations } })
console.log(`Applied for ${shown(amount)} from "${name}".`)

// Your server approves, unless the project does so by itself. The borrower reads the agreement and signs.
if (status === 'DRAFT') {
  await ask(apiKey, 'mutation ($id: ID!, $key: ID!) { approveLoan(commandId: $id, key: $key) { status } }', { key })
}
const { hash } = await ask(borrower, 'query ($key: ID!) { loanAgreement(key: $key) { hash } }', { key })
await ask(borrower, `mutation ($id: ID!, $key: ID!, $hash: String!, $pin: String!) {
  signLoan(commandId: $id, key: $key, contractHash: $hash, pin: $pin) { status } }`, { key, hash, pin })
console.log('Approved and signed.')

// Your server orders the payout. With the cash in hand, the borrower confirms it by the code.
// Under the policy STRICT, a second admin or an agent must confirm the first cash of a member whom this key has added.
const payout = await ask(apiKey, `mutation ($id: ID!, $key: ID!) {
  addDisbursement(commandId: $id, loanKey: $key) { key facts { amount { amount currency } } } }`, { key })
const { code } = (await ask(borrower, '{ myCodes { key code } }')).find((waiting) => waiting.key === payout.key)
await ask(borrower, `mutation ($id: ID!, $key: ID!, $code: String!) {
  confirmDisbursement(commandId: $id, key: $key, code: $code) { status } }`, { key: payout.key, code })
console.log(`Paid out ${shown(payout.facts.amount)} in cash.`)

// The money comes back, and your server enters it with the bank's reference.
const payoff = await ask(apiKey, 'query ($key: ID!) { getPayoff(key: $key) { amount { amount currency } } }', { key })
const { loan } = await ask(apiKey, `mutation ($id: ID!, $key: ID!, $amount: MoneyInput!, $proof: String!) {
  addRepayment(commandId: $id, loanKey: $key, amount: $amount, rail: BANK, proof: $proof) { loan { status } } }`,
{ key, amount: payoff.amount, proof: randomUUID() })
console.log(`Received ${shown(payoff.amount)}. Loan ${key} is ${loan.status}.`)

// Without a number of your own, this takes the first free one of those that are reserved for fiction.
async function addMember (ownPhone) {
  // addMember also reads a national number, but registerBorrower does not know the country.
  if (ownPhone && !ownPhone.startsWith('+')) throw new Error('Write the phone number with + and the country code.')
  for (let line = 100; ; line++) {
    const phone = ownPhone ?? `+19075550${line}`
    try {
      const invited = await ask(apiKey, `mutation ($id: ID!, $member: NewMemberInput!) {
        addMember(commandId: $id, member: $member) { otp user { id } } }`,
      { member: { type: 'BORROWER', name: 'Neema Example', phone } })
      return { phone, ...invited }
    } catch (error) {
      if (error.code !== 'DUPLICATE' || ownPhone || line === 199) throw error
    }
  }
}

// A node with an SMS gateway sends the code to the phone, and leaves it out of the answer.
async function typedCode () {
  const terminal = createInterface(process.stdin, process.stdout)
  return terminal.question(`Code that was sent to ${phone}: `).finally(() => terminal.close())
}
