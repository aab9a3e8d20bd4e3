// Runs an office on release 1.2.0, and writes the files of this folder.
//   node record.mjs PROGRAM
import { execFileSync, spawn } from 'node:child_process';
import { createHmac, randomUUID } from 'node:crypto';
import { once } from 'node:events';
import fs from 'node:fs';
import http from 'node:http';
import { createRequire } from 'node:module';
import net from 'node:net';
import { tmpdir } from 'node:os';
import { createInterface } from 'node:readline';
import { setTimeout as pause } from 'node:timers/promises';

const here = import.meta.dirname, tests = `${here}/../../..`, program = process.argv[2];
const graphql = createRequire(`${tests}/peers/`)('graphql');
const schema = graphql.buildSchema(
  fs.readFileSync(`${tests}/Growr.Interop.Tests/Golden/schema-1.2.0.graphql`, 'utf8'), { assumeValid: true });
const data = fs.mkdtempSync(`${tmpdir()}/growr-office-`);
const password = 'password: "nine goats under the tree"', pin = 'pin: "4829"';
const kes = amount => `{ amount: "${amount}", currency: "KES" }`;
const firstLine = async child => (await once(createInterface(child.stdout), 'line'))[0];
const listen = async server => (await once(server.listen(0, '127.0.0.1'), 'listening'), server.address().port);

// The receivers of webhooks, text messages and mail take nothing, so that these stay in their queues.
const away = `http://127.0.0.1:${await listen(http.createServer((_, response) => response.writeHead(503).end()))}/`;
const smtp = `smtp://127.0.0.1:${await listen(net.createServer(socket => socket.end('421 away\r\n')))}`;
const messaging = ['--sms', away, '--smtp', smtp, '--smtp-from', 'node@growr.example'];
const sim = spawn('node', [`${tests}/peers/momo-sim.mjs`]), provider = `${(await firstLine(sim)).split(' ').pop()}/`;
const spare = net.createServer(), url = `http://127.0.0.1:${await listen(spare)}`;
spare.close();

let node, shift;
process.on('exit', () => { node?.kill('SIGKILL'); sim.kill(); fs.rmSync(data, { recursive: true }); });
process.on('SIGINT', () => process.exit(1));
const environment = () => ({
  ...process.env, LD_PRELOAD: fs.globSync('/usr/lib/*/faketime/libfaketimeMT.so.1')[0], FAKETIME: `${shift}`,
  FAKETIME_DONT_FAKE_MONOTONIC: '1', FAKETIME_FORCE_MONOTONIC_FIX: '0',
});
async function start(time, ...options) {
  shift = Math.round((Date.parse(time) - Date.now()) / 1000);
  node = spawn(program, ['run', '--data', data, '--listen', '127.0.0.1:0', '--http', new URL(url).host, '--public-url',
    url, '--ask-loopback', '--http-user-rate', '0', '--json', '--bitcoin-network', 'regtest', ...options],
  { env: environment(), stdio: ['ignore', 'pipe', 'inherit'] });
  return JSON.parse(await firstLine(node));
}
const stop = () => (node.kill(), once(node, 'exit'));
async function until(holds) {
  for (let looks = 0; !await holds(); looks++, await pause(500))
    if (looks > 120) throw new Error(`Waited in vain for ${holds}`);
}

const tokens = {}, secrets = {}, sent = {};
const headers = by => ({ 'content-type': 'application/json', ...by && { authorization: `Bearer ${tokens[by]}` } });
const send = async (by, query) =>
  (await fetch(`${url}/graphql`, { method: 'POST', body: JSON.stringify({ query }), headers: headers(by) })).json();
async function ask(by, query) {
  const answer = await send(by, query);
  if (!answer.data || answer.errors) throw new Error(`${query}: ${JSON.stringify(answer)}`);
  return Object.values(answer.data)[0];
}
async function change(by, field, values, part = 'key') {
  sent[field] = [by, `mutation { ${field}(commandId: "${randomUUID()}" ${values}) { ${part} } }`];
  return Object.values(await ask(...sent[field]))[0];
}
function codeOf(name) {
  const bits = [...secrets[name]]
    .map(letter => 'ABCDEFGHIJKLMNOPQRSTUVWXYZ234567'.indexOf(letter).toString(2).padStart(5, '0')).join('');
  const step = Buffer.alloc(8), key = Buffer.from(bits.match(/.{8}/g).map(byte => parseInt(byte, 2)));
  step.writeBigUInt64BE(BigInt(Math.floor((Date.now() / 1000 + shift) / 30)));
  const hash = createHmac('sha1', key).update(step).digest();
  return String((hash.readUInt32BE(hash[19] & 15) & 0x7fffffff) % 1e6).padStart(6, '0');
}
const email = name => `email: "${name}@ahero.example"`;
const idOf = async name => (await ask(name, '{ me { id } }')).id;
async function register(name, field, values) {
  tokens[name] = await change(null, field, `${values}, ${email(name)}, ${password}`, 'accessToken');
  secrets[name] = await change(name, 'beginSecondFactor', '', 'secret');
  tokens[name] =
    (await change(name, 'confirmSecondFactor', `code: "${codeOf(name)}"`, 'signedIn { accessToken }')).accessToken;
}
async function signIn() {
  for (const name in secrets)
    tokens[name] = await change(null, 'loginByEmail',
      `${email(name)}, ${password}, secondFactor: "${codeOf(name)}"`, 'accessToken');
}
const invite = (by, name, values) => change(by, 'addMember', `member: { name: "${name}", ${values} }`, 'otp');

// In January the office opens, takes capital in, and lends.
const { setupCode } = await start('2026-01-26T08:00:00Z');
await register('olive', 'registerOperator', `setupCode: "${setupCode}", name: "Olive"`);
const organization = await change('olive', 'createOrganization', `organization: { name: "Ahero", country: "KE",
  legalName: "Ahero Growers", kind: COOPERATIVE, timeZone: "Africa/Nairobi", currency: "KES" }`, 'id');
for (const [by, name] of [['olive', 'amina'], ['amina', 'baraka']])
  await register(name, 'registerOriginator',
    `otp: "${await invite(by, name, `type: ORIGINATOR_ADMIN, organizationId: "${organization}", ${email(name)}`)}"`);
await change('olive', 'confirmAdmin', `userId: "${await idOf('baraka')}"`, 'id');
const criteria = JSON.stringify(JSON.stringify(
  { version: 1, credentials: [{ id: 'mem', categories: ['community-membership'] }], rule: { '==': [1, 1] } }));
const project = await change('amina', 'createProject', `offer: { name: "Dairy goats", isPublic: true,
  startDate: "2020-01-01", endDate: "2099-12-31", amount: ${kes(900000)}, eligibilityCriteria: ${criteria},
  loanMinDuration: 1, loanMaxDuration: 36, loanMinAmount: ${kes(1000)}, loanMaxAmount: ${kes(100000)},
  approvalMode: MANUAL,
  loanTerms: { type: DECLINING, interestRate: "24", penalty: { lateFee: ${kes(100)}, afterDays: 3 } } }`);
const ofProject = `projectKey: "${project}"`;
for (const source of ['"own", tranche: JUNIOR', '"senior", tranche: SENIOR, interestRate: "10", leverageFactor: "4"'])
  await change('amina', 'addProjectFunding', `key: "${project}", source: { id: ${source}, type: BANK,
    networkName: BANK, tokenName: "KES", fundingMinAmount: ${kes(100)}, fundingMaxAmount: ${kes(900000)} }`);
await change('amina', 'activateProject', `key: "${project}"`);
await register('imani', 'registerInvestor', `profile: { country: "KE", legalName: "Imani Fund" },
  otp: "${await change('amina', 'inviteInvestor', `${ofProject}, name: "Imani", ${email('imani')}`, 'otp')}"`);
const ofIntent = `intentId: "${(await ask('imani', '{ findByInvestor { edges { node { id } } } }')).edges[0].node.id}"`;
const contract = `${ofIntent}, contractHash: "${await change('imani', 'acceptInvitation',
  `${ofIntent}, commitment: { amount: ${kes(80000)}, sourceId: "senior", investorAddress: "0123456789" }`, 'hash')}"`;
await change('imani', 'signContract', `${contract}, ${password}`, 'id');
await change('amina', 'countersignContract', contract, 'id');
for (const source of ['"own"', `"senior", ${ofIntent}`])
  await change('amina', 'fund', `${ofProject}, funding: { sourceId: ${source}, amount: ${kes(80000)},
    proof: "${randomUUID()}", valueDate: "2026-01-26" }`, 'status');

const phoneOf = number => `+25471100000${number}`;
async function sign(number) {
  const name = `Member ${number}`, phone = `phone: "${phoneOf(number)}"`;
  tokens[name] = await change(null, 'registerBorrower',
    `${phone}, otp: "${await invite('amina', name, `type: BORROWER, ${phone}`)}", ${pin}`, 'accessToken');
  await change('amina', 'issueVC', `credential: { category: "community-membership", borrowerId: "${await idOf(name)}",
    claims: { organization_did: "did:web:ahero.example", role: "MEMBER", member_since: "2021-05-20",
    standing: "GOOD" } }`, 'id');
  const request = `requestId: "${await change(name, 'createPresentationRequest', ofProject, 'id')}"`;
  const [{ text }] = await change(name, 'createVCPresentation', request, 'presentations { text }');
  const loan = await change(name, 'applyForLoan', `application: { ${ofProject}, amount: ${kes(6000)}, duration: 3,
    ${request}, payoutTo: { rail: MOBILE_MONEY, target: "${phoneOf(number)}" },
    presentations: [{ credentialId: "mem", text: "${text}" }] }`);
  await change('amina', 'approveLoan', `key: "${loan}"`);
  const { hash } = await ask(name, `{ loanAgreement(key: "${loan}") { hash } }`);
  await change(name, 'signLoan', `key: "${loan}", contractHash: "${hash}", ${pin}`);
  return { loan, payout: await change('amina', 'addDisbursement', `loanKey: "${loan}"`) };
}
const loans = [];
for (const number of [1, 2, 3, 4, 5]) {
  const { loan, payout } = await sign(number);
  await change('baraka', 'confirmDisbursement', `key: "${payout}", proof: "SLIP${number}"`);
  loans.push(loan);
}
const repay = (loan, amount) =>
  change('amina', 'addRepayment', `loanKey: "${loan}", rail: BANK, amount: ${kes(amount)}, proof: "${randomUUID()}"`);
await repay(loans[0], 2500);
await stop();

// In March it closes January, and makes proposals that nobody decides.
await start('2026-03-05T08:00:00Z');
await signIn();
await until(async () => (await ask('amina', '{ myOrganizations { businessDate } }'))[0].businessDate === '2026-03-05');
const january = await change('amina', 'proposeMonthClosing', 'month: "2026-01-01"', 'id');
await change('baraka', 'confirmMonthClosing', `id: "${january}"`, 'id');
const february = await change('amina', 'proposeMonthClosing', 'month: "2026-02-01"', 'id');
const { number } = await change('amina', 'waiveCharges',
  `key: "${loans[1]}", charge: PENALTY, amount: ${kes(100)}, reason: "Flood"`, 'proposal { number }');
const bounced = await repay(loans[2], 2200);
await change('amina', 'reversePayment', `key: "${bounced}", reason: "Bounced"`, 'waitsForSecondPerson');
const refund = await change('amina', 'proposeRefund', `${ofProject}, reason: "Paid by mistake", funding: {
  sourceId: "own", kind: PRINCIPAL, amount: ${kes(70000)}, proof: "OUT1", valueDate: "2026-03-05" }`, 'row { key }');
const rate = 'token: "BTC", currency: "KES", value: "9000000"';
await change('amina', 'setExchangeRate', rate, 'token');
const settings = Object.entries({
  shortCode: '600999', consumerKey: 'sim-key', consumerSecret: 'sim-secret', passkey: 'sim-passkey',
  initiatorName: 'sim-initiator', securityCredential: 'sim-credential',
}).map(([name, value]) => `{ name: "${name}", value: "${value}" }`);
await change('amina', 'connectRail', `provider: "MPESA", url: "${provider}", settings: [${settings}]`, 'provider');
const control = (path, body) => fetch(`${provider}sim/${path}`, { method: 'POST', body: JSON.stringify(body) });
await control('pay', { ref: 'unknown', amount: 700, msisdn: '254722000000', at: '20260305110000' });
await until(async () => (await ask('amina', '{ unmatchedRepayments { edges { cursor } } }')).edges.length);
const { payout } = await sign(6);
await stop();

// Then nobody outside answers any more.
await control('mode', { down: true });
await start('2026-03-05T08:10:00Z', ...messaging);
await signIn();
const webhookSecret = await change('amina', 'createWebhook', `url: "${away}", topics: [PAYMENTS]`, 'secret');
const repayment = await repay(loans[3], 1234);
await invite('amina', 'Chege', `type: ORIGINATOR_ADMIN, ${email('chege')}`);
await change('baraka', 'sendPayout', `key: "${payout}"`);
await pause(8000);
await stop();

const write = (name, value) => fs.writeFileSync(`${here}/${name}`, `${value}\n`);
const at = '2026-03-05T08:15:00Z';
write('office.json', JSON.stringify(
  { at, url, away, provider, organization, secrets, webhookSecret, repayment, payout }, null, 1));
write('office-books.json', JSON.stringify(
  JSON.parse(execFileSync(program, ['book', 'audit', '--data', data, '--json'])).books,
  ['name', 'public', 'keyHex', 'length', 'treeHash'], 1));
execFileSync('tar', ['-czf', `${here}/office.tar.gz`, '-C', data, '--exclude=./cores', '.']);
for (const file of fs.globSync(`${here}/office.backup*`)) fs.rmSync(file);
execFileSync(program, ['backup', '--data', data, '--to', `${here}/office.backup`],
  { env: { ...environment(), GROWR_BACKUP_PASSPHRASE: 'four random words here' } });

// Selects every field that needs no argument, down to a depth at which only amounts are left.
function selection(type, depth = 0) {
  const named = graphql.getNamedType(type);
  if (graphql.isLeafType(named)) return '';
  const fields = Object.values(named.getFields()).filter(({ args, type }) => !args.some(graphql.isRequiredArgument)
    && (depth < 2 || graphql.isLeafType(graphql.getNamedType(type)) || graphql.getNamedType(type).name === 'Money'));
  const below = depth + !/(Page|Edge)$/.test(named.name);
  return `{ ${fields.map(field => field.name + selection(field.type, below)).join(' ') || '__typename'} }`;
}
const answers = [];
const record = async (by, query) => answers.push({ by, query, answer: await send(by, query) });
async function read(by, ...fields) {
  for (const field of fields)
    await record(by, `{ ${field} ${selection(schema.getQueryType().getFields()[field.split('(')[0]].type)} }`);
}
const period = 'from: "2026-01-01", until: "2026-01-31"';
await start(at, ...messaging);
await signIn();
await read(null, 'findPublic(first: 2)', 'publicFigures(first: 2)', `publicLoans(${ofProject})`, 'me');
await read('olive', 'organizations(first: 2)', 'memberCounts');
await read('imani', 'findByInvestor(first: 2)', 'portfolio(first: 2)', 'returns(first: 2)', 'cashFlows',
  `getContract(${ofIntent})`, 'monthClosings');
await read('amina', 'myOrganizations', 'members(first: 9)', `project(key: "${project}")`, 'loans(first: 6)',
  'payments(first: 9)', 'lendingFigures', 'monthClosings', 'provisionTable', `periodReport(${period})`,
  `income(${period})`, `funding(${ofProject})`, `fundingEntries(${ofProject}, first: 4)`, `getWaterfall(${ofProject})`,
  ...['getSchedule', 'getPayoff', 'getStatement', 'loanAgreement'].map(field => `${field}(key: "${loans[0]}")`),
  `timeline(loanKey: "${loans[1]}")`, 'listIssued(first: 2)', 'unmatchedRepayments(first: 2)');
await read('baraka', 'monthsToConfirm', 'proposedRefunds(first: 2)', 'reversalRequests(first: 2)', 'ratesToConfirm');
for (const name of ['loans', 'payments', 'funding', 'journal']) {
  const path = `/export/${name}.csv?from=2026-01-01&until=2026-01-31`;
  answers.push({ by: 'amina', path, answer: await (await fetch(url + path, { headers: headers('amina') })).text() });
}
// A client that lost its answer before the upgrade sends the same command again.
for (const field of ['confirmMonthClosing', 'proposeMonthClosing', 'waiveCharges', 'reversePayment', 'proposeRefund',
  'setExchangeRate', 'addRepayment', 'sendPayout', 'createOrganization'])
  await record(...sent[field]);
// Who made a proposal cannot approve it; the second admin can.
for (const by of ['amina', 'baraka'])
  for (const [field, values, part] of [
    ['confirmMonthClosing', `id: "${february}"`, 'month proposedBy closedBy'],
    ['confirmLoanChange', `key: "${loans[1]}", proposal: ${number}`, 'outstandingAmount { amount } proposal { by }'],
    ['reversePayment', `key: "${bounced}", reason: "Bounced"`, 'waitsForSecondPerson payment { status }'],
    ['confirmRefund', `${ofProject}, fundingKey: "${refund.key}"`, 'status'],
    ['setExchangeRate', rate, 'rate { value }'],
  ])
    await record(by, `mutation { ${field}(commandId: "${by}-${field}" ${values}) { ${part} } }`);
await read('amina', 'lendingFigures', 'periodReport(from: "2026-02-01", until: "2026-02-28")');
await stop();
write('office-answers.jsonl', answers.map(one => JSON.stringify(one)).join('\n'));
process.exit();
