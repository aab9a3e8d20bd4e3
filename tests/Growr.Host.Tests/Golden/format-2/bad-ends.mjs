// Lets the loans of a sandbox end badly, with the API of release 1.1.0. Prints the keys that the tests need.
//   node bad-ends.mjs URL SETUP_CODE
import { createHmac, randomUUID } from 'node:crypto';

const [url, setupCode] = process.argv.slice(2);
const password = 'password: "nine goats under the tree"', pin = 'pin: "4829"';
const kes = amount => `{ amount: "${amount}", currency: "KES" }`;

async function ask(token, query) {
  const answer = await (await fetch(`${url}/graphql`, {
    method: 'POST', body: JSON.stringify({ query }),
    headers: { 'content-type': 'application/json', ...token && { authorization: `Bearer ${token}` } },
  })).json();
  if (!answer.data || answer.errors) throw new Error(`${query}: ${JSON.stringify(answer)}`);
  return Object.values(answer.data)[0];
}
const change = async (token, field, values, part = 'key') =>
  Object.values(await ask(token, `mutation { ${field}(commandId: "${randomUUID()}" ${values}) { ${part} } }`))[0];

async function withSecondFactor(token) {
  const bits = [...await change(token, 'beginSecondFactor', '', 'secret')]
    .map(letter => 'ABCDEFGHIJKLMNOPQRSTUVWXYZ234567'.indexOf(letter).toString(2).padStart(5, '0')).join('');
  const step = Buffer.alloc(8);
  step.writeBigUInt64BE(BigInt(Math.floor(Date.now() / 30_000)));
  const hash = createHmac('sha1', Buffer.from(bits.match(/.{8}/g).map(byte => parseInt(byte, 2)))).update(step).digest();
  const code = String((hash.readUInt32BE(hash[19] & 15) & 0x7fffffff) % 1e6).padStart(6, '0');
  return (await change(token, 'confirmSecondFactor', `code: "${code}"`, 'signedIn { accessToken }')).accessToken;
}

async function join(by, type, name, contact, secret) {
  const otp = await change(by, 'addMember', `member: { type: ${type}, name: "${name}", ${contact} }`, 'otp');
  const field = type === 'BORROWER' ? 'registerBorrower' : 'registerOriginator';
  return change(null, field, `${contact}, otp: "${otp}", ${secret}`, 'accessToken');
}

const operator = await withSecondFactor(await change(null, 'registerOperator',
  `setupCode: "${setupCode}", name: "Olive", email: "olive@node.example", ${password}`, 'accessToken'));
const organization = await change(operator, 'createOrganization', `organization: { name: "Ahero", isSandbox: true,
  legalName: "Ahero Growers", kind: COOPERATIVE, country: "KE", timeZone: "Africa/Nairobi", currency: "KES" }`, 'id');
const admin = await withSecondFactor(await join(
  operator, `ORIGINATOR_ADMIN, organizationId: "${organization}"`, 'Amina', 'email: "amina@ahero.example"', password));
const second = await withSecondFactor(
  await join(admin, 'ORIGINATOR_ADMIN', 'Baraka', 'email: "baraka@ahero.example"', password));
const start = new Date((await ask(admin, '{ myOrganizations { businessDate } }'))[0].businessDate);
const day = days => new Date(+start + days * 86_400_000).toISOString().slice(0, 10);
const move = days => change(admin, 'moveBusinessDate', `to: "${day(days)}"`, 'businessDate');

async function project(name, terms) {
  const criteria = JSON.stringify(JSON.stringify(
    { version: 1, credentials: [{ id: 'mem', categories: ['community-membership'] }], rule: { '==': [1, 1] } }));
  const key = await change(admin, 'createProject', `offer: { name: "${name}", isPublic: false, startDate: "2020-01-01",
    endDate: "2099-12-31", amount: ${kes(900000)}, eligibilityCriteria: ${criteria}, loanMinDuration: 1,
    loanMaxDuration: 36, loanMinAmount: ${kes(1000)}, loanMaxAmount: ${kes(100000)}, approvalMode: MANUAL, ${terms} }`);
  for (const source of ['"own", tranche: JUNIOR', '"senior", tranche: SENIOR, interestRate: "10", leverageFactor: "4"'])
    await change(admin, 'addProjectFunding', `key: "${key}", source: { id: ${source}, type: BANK, networkName: BANK,
      tokenName: "KES", fundingMinAmount: ${kes(100)}, fundingMaxAmount: ${kes(900000)} }`);
  await change(admin, 'activateProject', `key: "${key}"`);
  for (const source of ['own', 'senior'])
    await change(admin, 'fund', `projectKey: "${key}", funding: { sourceId: "${source}", amount: ${kes(80000)},
      proof: "${randomUUID()}", valueDate: "${day(0)}" }`, 'status');
  return key;
}

let people = 0;
async function apply(projectKey, amount, duration) {
  const borrower = await join(admin, 'BORROWER', `Member ${++people}`, `phone: "+25471100000${people}"`, pin);
  await change(admin, 'issueVC', `credential: { category: "community-membership",
    borrowerId: "${(await ask(borrower, '{ me { id } }')).id}", claims: { organization_did: "did:web:ahero.example",
    role: "MEMBER", member_since: "2021-05-20", standing: "GOOD" } }`, 'id');
  const request = await change(borrower, 'createPresentationRequest', `projectKey: "${projectKey}"`, 'id');
  const [{ text }] = await change(borrower, 'createVCPresentation', `requestId: "${request}"`, 'presentations { text }');
  return [borrower, await change(borrower, 'applyForLoan', `application: { projectKey: "${projectKey}",
    amount: ${kes(amount)}, duration: ${duration}, requestId: "${request}",
    presentations: [{ credentialId: "mem", text: "${text}" }] }`)];
}

async function lend(...what) {
  const [borrower, loan] = await apply(...what);
  await change(admin, 'approveLoan', `key: "${loan}"`);
  const { hash } = await ask(borrower, `{ loanAgreement(key: "${loan}") { hash } }`);
  await change(borrower, 'signLoan', `key: "${loan}", contractHash: "${hash}", ${pin}`);
  const payment = await change(admin, 'addDisbursement', `loanKey: "${loan}"`);
  const [{ code }] = await ask(borrower, '{ myCodes { code } }');
  await change(second, 'confirmDisbursement', `key: "${payment}", code: "${code}"`);
  return loan;
}

const repay = (loan, amount, more = '') =>
  change(admin, 'addRepayment', `loanKey: "${loan}", rail: BANK, amount: ${kes(amount)}, proof: "${randomUUID()}" ${more}`);
async function agree(field, loan, values = '') {
  const { number } = await change(admin, field, `key: "${loan}", reason: "Flood" ${values}`, 'proposal { number }');
  await change(second, 'confirmLoanChange', `key: "${loan}", proposal: ${number}`);
}

const late = `penalty: { lateFee: ${kes(100)}, afterDays: 3 }`;
const plain = await project('Dairy goats', 'loanTerms: { type: DECLINING, interestRate: "24" }');
const capped = await project('Seeds', 'loanTerms: { type: DECLINING, interestRate: "24", totalCostCap: "20" }');
const shared = await project('Boats', `debtSharing: COMMUNITY,
  loanTerms: { type: FLAT, interestRate: "12", riskDepositRate: "10", cashBackRate: "2", ${late} }`);
const loans = {
  writtenOff: await lend(plain, 100000, 36), aboveCap: await lend(capped, 10000, 6), paidAhead: await lend(shared, 12000, 12),
  paused: await lend(shared, 12000, 3), repaid: await lend(shared, 12000, 1), lost: await lend(shared, 12000, 2),
};
await change(admin, 'declineLoan', `key: "${(await apply(plain, 5000, 6))[1]}", reason: "No shed"`);
await repay(loans.paidAhead, 9000);
await agree('rescheduleLoan', loans.paidAhead, 'duration: 3, terms: { type: FLAT, interestRate: "12" }');
await agree('rescheduleLoan', loans.aboveCap,
  'duration: 24, terms: { type: DECLINING, interestRate: "24", gracePeriod: 12, graceMode: CAPITALISE }');
await move(25);
await repay(loans.repaid, 13320);
const bounced = await repay(loans.lost, 6720);
await move(70);
for (const one of [admin, second]) await change(one, 'reversePayment', `key: "${bounced}", reason: "Bounced"`, '__typename');
await change(admin, 'pauseDelinquency', `key: "${loans.paused}", fromOn: "${day(28)}", untilOn: "${day(60)}", reason: "Ill"`);
await move(215);
for (const loan of [loans.writtenOff, loans.lost]) await agree('writeOffLoan', loan);
await repay(loans.lost, 5000);
await repay(loans.lost, 1000, `valueDate: "${day(40)}"`);
await change(admin, 'refund', `projectKey: "${plain}", funding: { sourceId: "own", kind: PRINCIPAL, amount: ${kes(37000)},
  valueDate: "${day(215)}" }`, 'status');

const owed = async key => (await ask(admin, `{ loan(key: "${key}") { outstandingAmount { amount } } }`)).outstandingAmount.amount;
const told = await Promise.all(Object.entries(loans).map(async ([name, key]) => [name, { key, owed: await owed(key) }]));
console.log(JSON.stringify({ at: new Date(), today: day(215), loans: Object.fromEntries(told) }, null, 1));
