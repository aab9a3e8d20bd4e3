// Closes 14 eventful months of a sandbox on release 1.2.0, and writes the files "months*" of this folder.
//   node months.mjs PROGRAM
import { execFileSync, spawn } from 'node:child_process';
import { createHmac, randomUUID } from 'node:crypto';
import { once } from 'node:events';
import fs from 'node:fs';
import net from 'node:net';
import { tmpdir } from 'node:os';
import { createInterface } from 'node:readline';
import { gzipSync } from 'node:zlib';

const here = import.meta.dirname, program = process.argv[2], data = fs.mkdtempSync(`${tmpdir()}/growr-months-`);
const password = 'password: "nine goats under the tree"', pin = 'pin: "4829"';
const kes = amount => `{ amount: "${amount}", currency: "KES" }`;
const spare = net.createServer();
await once(spare.listen(0, '127.0.0.1'), 'listening');
const host = `127.0.0.1:${spare.address().port}`;
spare.close();
const node = spawn(program, ['run', '--data', data, '--listen', '127.0.0.1:0', '--http', host, '--http-user-rate', '0',
  '--json'], { stdio: ['ignore', 'pipe', 'inherit'] });
process.on('exit', () => { node.kill('SIGKILL'); fs.rmSync(data, { recursive: true }); });
process.on('SIGINT', () => process.exit(1));
const { setupCode } = JSON.parse((await once(createInterface(node.stdout), 'line'))[0]);

const headers = token => ({ 'content-type': 'application/json', ...token && { authorization: `Bearer ${token}` } });
async function ask(token, query) {
  const answer = await (await fetch(`http://${host}/graphql`,
    { method: 'POST', body: JSON.stringify({ query }), headers: headers(token) })).json();
  if (!answer.data || answer.errors) throw new Error(`${query}: ${JSON.stringify(answer)}`);
  return Object.values(answer.data)[0];
}
const change = async (token, field, values, part = '__typename') =>
  Object.values(await ask(token, `mutation { ${field}(commandId: "${randomUUID()}" ${values}) { ${part} } }`))[0];
const secrets = {}, email = name => `email: "${name}@ahero.example"`;
async function register(name, field, values) {
  const token = await change(null, field, `${values}, ${email(name)}, ${password}`, 'accessToken');
  const bits = [...secrets[name] = await change(token, 'beginSecondFactor', '', 'secret')]
    .map(letter => 'ABCDEFGHIJKLMNOPQRSTUVWXYZ234567'.indexOf(letter).toString(2).padStart(5, '0')).join('');
  const step = Buffer.alloc(8), key = Buffer.from(bits.match(/.{8}/g).map(byte => parseInt(byte, 2)));
  step.writeBigUInt64BE(BigInt(Math.floor(Date.now() / 30_000)));
  const hash = createHmac('sha1', key).update(step).digest();
  const code = String((hash.readUInt32BE(hash[19] & 15) & 0x7fffffff) % 1e6).padStart(6, '0');
  return (await change(token, 'confirmSecondFactor', `code: "${code}"`, 'signedIn { accessToken }')).accessToken;
}
const invite = async (by, name, values) =>
  `otp: "${await change(by, 'addMember', `member: { name: "${name}", ${values} }`, 'otp')}"`;
const idOf = async token => (await ask(token, '{ me { id } }')).id;

const operator = await register('olive', 'registerOperator', `setupCode: "${setupCode}", name: "Olive"`);
const organization = await change(operator, 'createOrganization', `organization: { name: "Ahero", isSandbox: true,
  legalName: "Ahero Growers", kind: COOPERATIVE, country: "KE", timeZone: "Africa/Nairobi", currency: "KES" }`, 'id');
const join = async (by, name) => register(name, 'registerOriginator',
  await invite(by, name, `type: ORIGINATOR_ADMIN, organizationId: "${organization}", ${email(name)}`));
const admin = await join(operator, 'amina'), second = await join(admin, 'baraka');
await change(operator, 'confirmAdmin', `userId: "${await idOf(second)}"`);
let today = (await ask(admin, '{ myOrganizations { businessDate } }'))[0].businessDate;
const [year, firstMonth] = today.split('-').map(Number);
const day = (month, date) => new Date(Date.UTC(year, firstMonth + month, date)).toISOString().slice(0, 10);
const move = (month, date) => change(admin, 'moveBusinessDate', `to: "${today = day(month, date)}"`);
await move(0, 15);

const proof = () => `proof: "${randomUUID()}"`;
const capital = async (field, project, source, amount, on = today) => (await change(admin, field,
  `projectKey: "${project}", funding: { sourceId: ${source}, amount: ${kes(amount)}, ${proof()}, valueDate: "${on}" }`,
  'row { key }')).key;
async function open(name, own, terms) {
  const criteria = JSON.stringify(JSON.stringify(
    { version: 1, credentials: [{ id: 'mem', categories: ['community-membership'] }], rule: { '==': [1, 1] } }));
  const key = await change(admin, 'createProject', `offer: { name: "${name}", isPublic: false, startDate: "2020-01-01",
    endDate: "2099-12-31", amount: ${kes(900000)}, eligibilityCriteria: ${criteria}, loanMinDuration: 1,
    loanMaxDuration: 36, loanMinAmount: ${kes(1000)}, loanMaxAmount: ${kes(100000)}, approvalMode: AUTO,
    loanTerms: { ${terms}, penalty: { lateFee: ${kes(250)}, afterDays: 0 } } }`, 'key');
  for (const source of ['"own", tranche: JUNIOR', '"senior", tranche: SENIOR, interestRate: "10", leverageFactor: "4"'])
    await change(admin, 'addProjectFunding', `key: "${key}", source: { id: ${source}, type: BANK, networkName: BANK,
      tokenName: "KES", fundingMinAmount: ${kes(100)}, fundingMaxAmount: ${kes(900000)} }`);
  await change(admin, 'activateProject', `key: "${key}"`);
  await capital('fund', key, '"own"', own);
  await capital('fund', key, '"senior"', 2 * own);
  return key;
}
const borrowers = {};
async function confirmCash(field, loan, payment) {
  const [{ code }] = await ask(borrowers[loan], '{ myCodes { code } }');
  await change(second, field, `key: "${payment}", code: "${code}"`);
}
async function lend(project, amount, duration) {
  const number = Object.keys(borrowers).length + 10, phone = `phone: "+2547110000${number}"`;
  const borrower = await change(null, 'registerBorrower',
    `${phone}, ${await invite(admin, `Member ${number}`, `type: BORROWER, ${phone}`)}, ${pin}`, 'accessToken');
  await change(admin, 'issueVC', `credential: { category: "community-membership", borrowerId: "${await idOf(borrower)}",
    claims: { organization_did: "did:web:ahero.example", role: "MEMBER", member_since: "2021-05-20",
    standing: "GOOD" } }`);
  const ofProject = `projectKey: "${project}"`;
  const request = `requestId: "${await change(borrower, 'createPresentationRequest', ofProject, 'id')}"`;
  const [{ text }] = await change(borrower, 'createVCPresentation', request, 'presentations { text }');
  const loan = await change(borrower, 'applyForLoan', `application: { ${ofProject}, amount: ${kes(amount)},
    duration: ${duration}, ${request}, presentations: [{ credentialId: "mem", text: "${text}" }] }`, 'key');
  const { hash } = await ask(borrowers[loan] = borrower, `{ loanAgreement(key: "${loan}") { hash } }`);
  await change(borrower, 'signLoan', `key: "${loan}", contractHash: "${hash}", ${pin}`);
  await confirmCash('confirmDisbursement', loan, await change(admin, 'addDisbursement', `loanKey: "${loan}"`, 'key'));
  return loan;
}
const repay = (loan, amount, on = today) => change(admin, 'addRepayment',
  `loanKey: "${loan}", rail: BANK, amount: ${kes(amount)}, ${proof()}, valueDate: "${on}"`, 'key');
async function reverse(payment, isWrong) {
  for (const by of [admin, second])
    await change(by, 'reversePayment', `key: "${payment}", reason: "Not ours", enteredWrongly: ${isWrong}`);
}
async function agree(field, loan, values = '') {
  const key = `key: "${loan}"`;
  const proposal = await change(admin, field, `${key}, reason: "Flood" ${values}`, 'proposal { number }');
  if (!proposal || !await change(second, 'confirmLoanChange', `${key}, proposal: ${proposal.number}`, 'planOffer { on }'))
    return;
  const { hash } = await ask(borrowers[loan], `{ newPlanAgreement(${key}) { hash } }`);
  await change(borrowers[loan], 'signNewPlan', `${key}, contractHash: "${hash}", ${pin}`);
}

const goats = await open('Goats', 100000, 'type: FLAT, interestRate: "12", cashBackRate: "2"');
const seeds = await open('Seeds', 10000, 'type: DECLINING, interestRate: "24", periodUnit: WEEK, toleranceDays: 15');
await change(admin, 'withdrawCash', `amount: ${kes(140000)}, reference: "W1"`);
const flat = () => lend(goats, 12000, 6), weekly = await lend(seeds, 25000, 20);
const punctual = await flat(), onceLate = await lend(goats, 24000, 24), mixedUp = await flat(), waived = await flat();
const replanned = await flat(), capitalised = await flat(), paused = await flat(), lost = await flat();
const replan = () => agree('rescheduleLoan', replanned, 'duration: 6, terms: { type: FLAT, interestRate: "12" }');
let misplaced, mistyped, bounced;

// On the 2nd of a month, before the previous one is closed.
const early = {
  async 2() {
    await reverse(misplaced, true);
    await repay(mixedUp, 2120, day(1, 15));
    await change(admin, 'revertFunding',
      `projectKey: "${goats}", fundingKey: "${mistyped}", reason: "Typo", enteredWrongly: true`);
    await capital('fund', goats, '"own"', 5000, day(1, 16));
    await agree('pauseDelinquency', paused, `fromOn: "${day(1, 20)}", untilOn: "${day(9, 1)}"`);
    await repay(paused, 500, day(1, 18));
  },
  4: () => reverse(bounced, false),
  9: () => agree('undoWriteOff', lost),
};
// On the 16th.
const late = {
  async 1() {
    misplaced = await repay(lost, 2120, day(1, 15));
    mistyped = await capital('fund', goats, '"own"', 50000);
    await agree('waiveCharges', waived, `charge: INTEREST, amount: ${kes(120)}`);
    await repay(waived, 2120, day(1, 15));
  },
  async 2() {
    await replan();
    await confirmCash('confirmRepayment', mixedUp,
      await change(second, 'requestPaymentCode', `loanKey: "${mixedUp}", amount: ${kes(2120)}`, 'key'));
    await change(second, 'depositCash', `amount: ${kes(2000)}, reference: "D1"`);
  },
  async 3() {
    bounced = await repay(mixedUp, 2120);
    await agree('waiveCharges', waived, `charge: PENALTY, amount: ${kes(250)}`);
    await capital('refund', goats, '"senior", kind: YIELD', 3000);
  },
  4: replan,
  5: () => repay(mixedUp, 12000, day(4, 10)),
  6: () => agree('rescheduleLoan', capitalised,
    'duration: 24, terms: { type: DECLINING, interestRate: "24", gracePeriod: 12, graceMode: CAPITALISE }'),
  7: async () => confirmCash('confirmReturn', punctual,
    await change(admin, 'addReturn', `loanKey: "${punctual}", direction: CASHBACK, amount: ${kes(240)}`, 'key')),
  async 8() { for (const loan of [lost, weekly]) await agree('writeOffLoan', loan); },
  9: () => repay(replanned, 8000),
  10: () => agree('writeOffLoan', lost),
  11: () => change(admin, 'closeProject', `key: "${seeds}", reason: "Drought", acceptLoss: true`),
  12: () => repay(lost, 1000),
  13: () => capital('refund', goats, '"senior", kind: PRINCIPAL', 30000),
};
for (let month = 1; month <= 14; month++) {
  await move(month, 2);
  await early[month]?.();
  const closing = await change(admin, 'proposeMonthClosing', `month: "${day(month - 1, 1)}"`, 'id');
  await change(second, 'confirmMonthClosing', `id: "${closing}"`);
  await move(month, 15);
  if (month <= 6) await repay(punctual, 2120);
  if (month > 1) await repay(onceLate, 1240);
  await move(month, 16);
  if (month === 1) await repay(onceLate, 1240);
  await late[month]?.();
}

const exported = {};
const periods = [...Array(14).keys()].map(month => [day(month, 1), day(month + 1, 0)]);
for (const [from, until] of [...periods, [day(2, 10), day(12, 20)]])
  for (const name of ['loans', 'payments', 'funding', 'journal', 'balances']) {
    const path = `/export/${name}.csv?from=${from}&until=${until}`;
    const answer = await fetch(`http://${host}${path}`, { headers: headers(admin) });
    if (!answer.ok) throw new Error(`${path}: ${answer.status}`);
    exported[path] = await answer.text();
  }
node.kill();
await once(node, 'exit');
fs.writeFileSync(`${here}/months.json.gz`,
  gzipSync(JSON.stringify({ at: new Date(), today, secret: secrets.amina, exported })));
fs.writeFileSync(`${here}/months-books.json`, `${JSON.stringify(
  JSON.parse(execFileSync(program, ['book', 'audit', '--data', data, '--json'])).books,
  ['name', 'public', 'keyHex', 'length', 'treeHash'], 1)}\n`);
execFileSync('tar', ['-czf', `${here}/months.tar.gz`, '-C', data, '--exclude=./cores', '.']);
