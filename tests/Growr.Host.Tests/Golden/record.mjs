// Runs an office on a released program, and writes its files into the folder of that release's format.
//   node record.mjs PROGRAM [postgres | cluster]     with either word, the office keeps its data in PostgreSQL
//   node record.mjs PROGRAM [postgres | cluster] --backups     runs a short story, and keeps each kind of backup
// For a release before the last, SCHEMA names that commit's schema.graphql.
import { execFileSync, spawn } from 'node:child_process';
import { createHmac, randomBytes, randomUUID } from 'node:crypto';
import { once } from 'node:events';
import fs from 'node:fs';
import http from 'node:http';
import { createRequire } from 'node:module';
import net from 'node:net';
import { tmpdir } from 'node:os';
import { createInterface } from 'node:readline';
import { setTimeout as pause } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { gzipSync } from 'node:zlib';

const tests = `${import.meta.dirname}/../..`;
const { positionals: [program, storage], values: { backups: isForBackups } } =
  parseArgs({ allowPositionals: true, options: { backups: { type: 'boolean' } } });
const [release] = `${execFileSync(program, ['--version'])}`.match(/^[\d.]+/);
const format = ['1.0.0', '1.1.0', '1.2.0', '1.3.0', '1.4.0', '1.5.0', '2.0.0'].indexOf(release) + 1;
if (!format) throw new Error(`Add ${release} to the releases of this script.`);
const here = `${import.meta.dirname}/${isForBackups ? `backups/${release}-${storage ?? 'files'}` : `format-${format}`}`;
const write = (name, value) => fs.writeFileSync(`${here}/${name}`, `${value}\n`);
fs.mkdirSync(here, { recursive: true });
const graphql = createRequire(`${tests}/peers/`)('graphql');
const work = fs.mkdtempSync(`${tmpdir()}/growr-office-`), data = `${work}/office`, children = [];
process.on('exit', () => {
  children.forEach(child => child.kill('SIGKILL'));
  stopDatabase();
  fs.rmSync(work, { recursive: true });
});
for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => process.exit(1));

const password = 'password: "nine goats under the tree"', pin = 'pin: "4829"';
const kes = amount => `{ amount: "${amount}", currency: "KES" }`;
const firstLine = async child => (await once(createInterface(child.stdout), 'line'))[0];
const listen = async server => (await once(server.listen(0, '127.0.0.1'), 'listening'), server.address().port);

// The receivers of webhooks, text messages and mail take nothing, so that these stay in their queues.
const away = `http://127.0.0.1:${await listen(http.createServer((_, response) => response.writeHead(503).end()))}/`;
const smtp = `smtp://127.0.0.1:${await listen(net.createServer(socket => socket.end('421 away\r\n')))}`;
const messaging = ['--sms', away, '--smtp', smtp, '--smtp-from', 'node@growr.example'];
const network = format >= 4 ? ['--network', 'test', '--visit-every', '1'] : [];
const backups = format >= 4 && (isForBackups || !storage)
  ? ['--backup-to', fs.mkdtempSync(`${work}/backups-`)] : [];
async function simulate(script) {
  children.push(spawn('node', [`${tests}/peers/${script}`]));
  return new URL((await firstLine(children.at(-1))).split(' ').pop()).href;
}
async function freeHost() {
  const spare = net.createServer(), port = await listen(spare);
  spare.close();
  return `127.0.0.1:${port}`;
}
const provider = await simulate('momo-sim.mjs'), wallets = await simulate('rails/nwc-wallet.mjs');
const url = `http://${await freeHost()}`, fundUrl = `http://${await freeHost()}`, peerHost = await freeHost();
const databasePort = (await freeHost()).split(':')[1], memberHost = await freeHost();
const database = `Host=127.0.0.1;Port=${databasePort};Username=growr;Database=growr`;
const sharedKey = storage === 'cluster' ? ['--key-file', `${work}/shared.key`] : [];

const find = (folder, path) =>
  fs.readdirSync(folder).sort().map(name => `${folder}/${name}/${path}`).find(fs.existsSync);
const nodes = [];
let shift;
const environment = () => ({
  ...process.env, LD_PRELOAD: find('/usr/lib', 'faketime/libfaketimeMT.so.1'), FAKETIME: `${shift}`,
  FAKETIME_DONT_FAKE_MONOTONIC: '1', FAKETIME_FORCE_MONOTONIC_FIX: '0',
});
async function run(folder, address, options) {
  const node = spawn(program, ['run', '--data', folder, '--http', new URL(address).host, '--public-url', address,
    '--ask-loopback', '--http-user-rate', '0', '--json', ...format >= 3 ? ['--bitcoin-network', 'regtest'] : [],
    ...options],
  { env: environment(), stdio: ['ignore', 'pipe', 'inherit'] });
  nodes.push(node);
  children.push(node);
  return JSON.parse(await firstLine(node));
}
function start(time, ...options) {
  shift = Math.round((Date.parse(time) - Date.now()) / 1000);
  return run(data, url, ['--listen', peerHost, ...storage ? startDatabase() : [], ...options]);
}
const startFund = (...options) => run(`${work}/fund`, fundUrl, ['--listen', '127.0.0.1:0', ...network, ...options]);
const stop = () => Promise.all(nodes.splice(0).map(node => (node.kill(), once(node, 'exit'))));
async function until(holds) {
  for (let looks = 0; !await holds(); looks++, await pause(500))
    if (looks > 600) throw new Error(`Waited in vain for ${holds}`);
}

const tokens = {}, secrets = {}, sent = {}, fundStaff = ['otto', 'ines', 'joost'];
const headers = by => tokens[by] ? { authorization: `Bearer ${tokens[by]}` } : {};
const post = async (address, body, more) => (await fetch(address,
  { method: 'POST', body: JSON.stringify(body), headers: { 'content-type': 'application/json', ...more } })).json();
const send = (by, query) => post(`${fundStaff.includes(by) ? fundUrl : url}/graphql`, { query }, headers(by));
async function upload(by, { path, form }, fileName = 'list.csv') {
  const body = new FormData();
  for (const [name, value] of Object.entries(form))
    body.append(name, name === 'file' ? new File([value], fileName) : value);
  return (await fetch(url + path, { method: 'POST', body, headers: headers(by) })).json();
}
const mutation = (field, values, part) =>
  `mutation { ${field}(commandId: "${randomUUID()}" ${values}) ${part && `{ ${part} }`} }`;
async function ask(by, query) {
  let answer;
  // On a busy machine, a node can ask for the same request again.
  await until(async () => !(answer = await send(by, query)).errors?.[0].extensions?.retryable);
  if (!answer.data || answer.errors) throw new Error(`${query}: ${JSON.stringify(answer)}`);
  return Object.values(answer.data)[0];
}
async function change(by, field, values, part = 'key') {
  sent[field] = [by, mutation(field, values, part)];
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
  let login = `${email(name)}, ${password}`;
  if (field === 'registerInvited') login = login.replace('email', 'contact').replace('password', 'secret');
  tokens[name] = await change(name, field, `${values}, ${login}`, 'accessToken');
  secrets[name] = await change(name, 'beginSecondFactor', '', 'secret');
  tokens[name] =
    (await change(name, 'confirmSecondFactor', `code: "${codeOf(name)}"`, 'signedIn { accessToken }')).accessToken;
}
async function signIn(names = Object.keys(secrets).filter(name => !fundStaff.includes(name))) {
  for (const name of names) {
    delete tokens[name];
    const enter = () => change(name, 'loginByEmail',
      `${email(name)}, ${password}, secondFactor: "${codeOf(name)}"`, 'accessToken');
    // A slow answer can outlast the code, or use it up.
    tokens[name] = await enter().catch(() => pause(30000).then(enter));
  }
}
const settingsOf = values =>
  `settings: [${Object.entries(values).map(([name, value]) => `{ name: "${name}", value: "${value}" }`)}]`;
const nodesOf = async (by, list, part) =>
  (await ask(by, `{ ${list} { edges { node { ${part} } } } }`)).edges.map(edge => edge.node);

// Each proposal has a query that shows it, and the request with which a second admin approves it.
const proposals = {};
const waits = (workflow, query, approval, by = 'baraka') =>
  proposals[workflow] = { waiting: { by, query }, approval: { by, ...approval } };
const invite = (by, name, values) => change(by, 'addMember', `member: { name: "${name}", ${values} }`, 'otp');

// In January the office opens, takes capital in, and lends.
const { setupCode } = await start('2026-01-26T08:00:00Z', ...isForBackups ? backups : []);
await register('olive', 'registerOperator', `setupCode: "${setupCode}", name: "Olive"`);
const organization = await change('olive', 'createOrganization', `organization: { name: "Ahero", country: "KE",
  legalName: "Ahero Growers", kind: COOPERATIVE, timeZone: "Africa/Nairobi", currency: "KES" }`, 'id');
for (const [by, name] of [['olive', 'amina'], ['amina', 'baraka']])
  await register(name, 'registerOriginator',
    `otp: "${await invite(by, name, `type: ORIGINATOR_ADMIN, organizationId: "${organization}", ${email(name)}`)}"`);
if (format >= 3) await change('olive', 'confirmAdmin', `userId: "${await idOf('baraka')}"`, 'id');
const criteria = JSON.stringify(JSON.stringify(
  { version: 1, credentials: [{ id: 'mem', categories: ['community-membership'] }], rule: { '==': [1, 1] } }));
async function openProject(name, terms) {
  const key = await change('amina', 'createProject', `offer: { name: "${name}", isPublic: true,
    startDate: "2020-01-01", endDate: "2099-12-31", amount: ${kes(900000)}, eligibilityCriteria: ${criteria},
    loanMinDuration: 1, loanMaxDuration: 36, loanMinAmount: ${kes(1000)}, loanMaxAmount: ${kes(100000)},
    approvalMode: MANUAL, ${terms} }`);
  for (const source of ['"own", tranche: JUNIOR', '"senior", tranche: SENIOR, interestRate: "10", leverageFactor: "4"'])
    await change('amina', 'addProjectFunding', `key: "${key}", source: { id: ${source}, type: BANK,
      networkName: BANK, bank: { name: "Ahero", account: "0110 4422" },
      tokenName: "KES", fundingMinAmount: ${kes(100)}, fundingMaxAmount: ${kes(900000)} }`);
  await change('amina', 'activateProject', `key: "${key}"`);
  return key;
}
const project = await openProject('Dairy goats',
  `loanTerms: { type: DECLINING, interestRate: "24", penalty: { lateFee: ${kes(100)}, afterDays: 3 } }`);
const ofProject = `projectKey: "${project}"`;
if (format >= 4)
  await change('amina', 'setSeniorTerms',
    `${ofProject}, terms: { cureDays: 30, days: [{ on: "2027-06-30", principalPercent: "100" }] }`, '__typename');
await register('imani', 'registerInvestor', `profile: { country: "KE", legalName: "Imani Fund" },
  otp: "${await change('amina', 'inviteInvestor', `${ofProject}, name: "Imani", ${email('imani')}`, 'otp')}"`);
const ofIntent = `intentId: "${(await ask('imani', '{ findByInvestor { edges { node { id } } } }')).edges[0].node.id}"`;
const contract = `${ofIntent}, contractHash: "${await change('imani', 'acceptInvitation',
  `${ofIntent}, commitment: { amount: ${kes(80000)}, sourceId: "senior", investorAddress: "0123456789" }`, 'hash')}"`;
await change('imani', 'signContract', `${contract}, ${password}`, 'id');
await change(format >= 7 ? 'baraka' : 'amina', 'countersignContract', contract, 'id');
for (const source of ['"own"', `"senior", ${ofIntent}`])
  await change('amina', 'fund', `${ofProject}, funding: { sourceId: ${source}, amount: ${kes(80000)},
    proof: "${randomUUID()}", valueDate: "2026-01-26" }`, 'status');

const phoneOf = number => `+25471100000${number}`;
async function apply(number, offer = ofProject, amount = 6000, duration = 3) {
  const name = `Member ${number}`, phone = `phone: "${phoneOf(number)}"`;
  tokens[name] = await change(null, 'registerBorrower',
    `${phone}, otp: "${await invite('amina', name, `type: BORROWER, ${phone}`)}", ${pin}`, 'accessToken');
  await change('amina', 'issueVC', `credential: { category: "community-membership", borrowerId: "${await idOf(name)}",
    claims: { organization_did: "did:web:ahero.example", role: "MEMBER", member_since: "2021-05-20",
    standing: "GOOD" } }`, 'id');
  const request = `requestId: "${await change(name, 'createPresentationRequest', offer, 'id')}"`;
  const [{ text }] = await change(name, 'createVCPresentation', request, 'presentations { text }');
  return change(name, 'applyForLoan', `application: { ${offer}, amount: ${kes(amount)}, duration: ${duration},
    ${request}, payoutTo: { rail: MOBILE_MONEY, target: "${phoneOf(number)}" },
    presentations: [{ credentialId: "mem", text: "${text}" }] }`);
}
async function sign(number, loan) {
  const name = `Member ${number}`;
  await change('amina', 'approveLoan', `key: "${loan}"`);
  const { hash } = await ask(name, `{ loanAgreement(key: "${loan}") { hash } }`);
  await change(name, 'signLoan', `key: "${loan}", contractHash: "${hash}", ${pin}`);
  return change('amina', 'addDisbursement', `loanKey: "${loan}"`);
}
const loans = [];
for (const number of isForBackups ? [1, 2] : [1, 2, 3, 4, 5]) {
  const loan = await apply(number);
  const payout = await sign(number, loan);
  await change('baraka', 'confirmDisbursement', `key: "${payout}", proof: "SLIP${number}"`);
  loans.push(loan);
}
const repay = (loan, amount) =>
  change('amina', 'addRepayment', `loanKey: "${loan}", rail: BANK, amount: ${kes(amount)}, proof: "${randomUUID()}"`);
if (isForBackups) {
  await recordBackups();
  process.exit();
}
await repay(loans[0], 2500);
const secured = format >= 6 ? await lendAgainstSecurity() : undefined;
const capped = format >= 7 ? await lendAboveCostCap() : undefined;
await stop();

const at = '2026-03-05T08:15:00Z';
const facts = { at, url, away, provider, wallets, organization, secrets, project, loans, secured, capped };
const exportPaths = ['loans', 'payments', 'funding', 'journal']
  .map(name => `/export/${name}.csv?from=2026-01-01&until=2026-01-31`);
const download = async path =>
  ({ by: 'amina', path, answer: await (await fetch(url + path, { headers: headers('amina') })).text() });

// In March it closes January, and makes proposals that nobody decides.
const { nodeDid } = await start('2026-03-05T08:00:00Z', ...network, ...format >= 4 ? ['--today', '2026-03-05'] : []);
await signIn();
await until(async () => (await ask('amina', '{ myOrganizations { businessDate } }'))[0].businessDate === '2026-03-05');
// Releases before 1.2.0 cannot close months, so their story ends with a late repayment.
if (format < 3) {
  await repay(loans[3], 1234);
  await pause(8000);
  await stop();
  writeData(facts);
  if (format === 2 && !storage) backUpByHand('office.backup');
  process.exit();
}
const january = await change('amina', 'proposeMonthClosing', 'month: "2026-01-01"', 'id');
await change('baraka', 'confirmMonthClosing', `id: "${january}"`, 'id');
const february = await change('amina', 'proposeMonthClosing', 'month: "2026-02-01"', 'id');
const { number } = await change('amina', 'waiveCharges',
  `key: "${loans[1]}", charge: PENALTY, amount: ${kes(100)}, reason: "Flood"`, 'proposal { number }');
const bounced = await repay(loans[2], 2200);
await change(
  'amina', 'reversePayment', `key: "${bounced}", reason: "Bounced", enteredWrongly: false`, 'waitsForSecondPerson');
const refund = await change('amina', 'proposeRefund', `${ofProject}, reason: "Paid by mistake", funding: {
  sourceId: "own", kind: PRINCIPAL, amount: ${kes(70000)}, proof: "OUT1", valueDate: "2026-03-05" }`, 'row { key }');
const rate = 'token: "BTC", currency: "KES", value: "9000000"';
await change('amina', 'setExchangeRate', rate, 'token');
waits('reversal', '{ reversalRequests { edges { node { id by at reason } } } }',
  { query: mutation(
    'reversePayment', `key: "${bounced}", reason: "Bounced", enteredWrongly: false`, 'payment { status }') });
waits('rate', '{ ratesToConfirm { by rate { value } } }',
  { query: mutation('setExchangeRate', rate, 'rate { value }') });
const settings = settingsOf({
  shortCode: '600999', consumerKey: 'sim-key', consumerSecret: 'sim-secret', passkey: 'sim-passkey',
  initiatorName: 'sim-initiator', securityCredential: 'sim-credential',
});
const mpesa = await change('amina', 'connectRail', `provider: "MPESA", url: "${provider}", ${settings}`,
  format >= 7 ? 'proposal { id }' : 'provider');
if (format >= 7) await change('baraka', 'confirmRail', `provider: "MPESA", proposalId: "${mpesa.id}"`, 'provider');
// A kept connection could end unnoticed while this script waits for a program.
const control = (path, body) =>
  fetch(`${provider}sim/${path}`, { method: 'POST', body: JSON.stringify(body), headers: { connection: 'close' } });
await control('pay', { ref: 'unknown', amount: 700, msisdn: '254722000000', at: '20260305110000' });
await until(async () => (await ask('amina', '{ unmatchedRepayments { edges { cursor } } }')).edges.length);
const payout = await sign(6, await apply(6));
if (format >= 4) {
  await collectAtMeetings();
  await proposeWithWallets();
  await proposeInFund();
  await register('ida', 'registerInvited', `otp: "${await invite('amina', 'Ida', `type: AUDITOR, ${email('ida')}`)}"`);
}
if (format >= 7) {
  facts.lists = await importLists();
  await addBranches();
}
await stop();

// Then nobody outside answers any more.
await control('mode', { down: true });
await start('2026-03-05T08:10:00Z', ...messaging, ...backups);
await signIn();
// The last backup is then a differential one, which alone has the work below.
const earlyKey = format >= 5 && !storage ? await backUp() : undefined;
const webhookSecret = await change('amina', 'createWebhook', `url: "${away}", topics: [PAYMENTS]`, 'secret');
const repayment = await repay(loans[3], 1234);
await invite('amina', 'Chege', `type: ORIGINATOR_ADMIN, ${email('chege')}`);
await change('baraka', 'sendPayout', `key: "${payout}"`);
if (format >= 4) await proposeUnderStrict();
if (format >= 5) await proposeCopies();
await pause(8000);
if (earlyKey) await backUpAgain();
const recoveryKey = format === 4 && !storage ? await backUp() : earlyKey;
await stop();

writeData({ ...facts, recoveryKey, webhookSecret, repayment, payout });
if (storage) {
  await start(at, ...messaging);
  await signIn(['amina']);
  const exports = [];
  for (const path of exportPaths) exports.push(JSON.stringify(await download(path)));
  write('postgres-answers.jsonl', exports.join('\n'));
  await stop();
  // The fund's data is in files, and is not kept.
  delete proposals.fund;
  if (format >= 4) await recordApprovals();
  process.exit();
}
if (format >= 4) pack('fund', `${work}/fund`);
for (const name of fs.readdirSync(here).filter(name => /^office\.(backup|copy)/.test(name)))
  fs.rmSync(`${here}/${name}`, { recursive: true });
if (format >= 5) backUpByHand('office.copy', '--organization', organization);
if (format >= 4) {
  fs.cpSync(backups[1], `${here}/office.backup`, { recursive: true });
  await recordApprovals();
} else
  backUpByHand('office.backup');

const schema = graphql.buildSchema(
  fs.readFileSync(process.env.SCHEMA ?? `${tests}/Growr.Interop.Tests/Golden/schema-${release}.graphql`, 'utf8'),
  { assumeValid: true });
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
if (format >= 4) {
  await read('amina', 'groups', 'sheets', 'agentCash', 'cashEntries', 'members(search: "Wanjiru")', 'soleDecisions',
    `seniorTerms(${ofProject})`, `projectHealth(${ofProject})`, 'provisionProposal', 'importProposals');
  await read('imani', 'ledgers', `capitalDues(${ofIntent})`);
  await read('ida', 'me', 'monthClosings', 'importProposals');
}
if (format >= 5) await record('baraka', '{ proposals { edges { node { id decision subject by at endsAt } } } }');
if (format >= 6)
  await read('amina',
    ...['getSchedule', 'getStatement', 'loanAgreement'].map(field => `${field}(key: "${secured.loan}")`),
    ...['loanSecurity', 'collateral', 'timeline'].map(field => `${field}(loanKey: "${secured.loan}")`),
    `guaranteePaper(loanKey: "${secured.loan}", number: 1)`, 'creditCommittee', `minutes(${period})`, 'chargesOwed',
    `fileStatus(userId: "${secured.member}")`);
if (format >= 7) {
  await read('amina', ...['getSchedule', 'getPayoff', 'loanAgreement'].map(field => `${field}(key: "${capped.loan}")`),
    'heldMoney', 'undividedTransfers', 'transfer(proof: "PAYROLL3", rail: BANK)', 'members(branch: 1)');
}
for (const path of exportPaths) answers.push(await download(path));
// A client that lost its answer before the upgrade sends the same command again.
for (const field of ['confirmMonthClosing', 'proposeMonthClosing', 'waiveCharges', 'reversePayment', 'proposeRefund',
  'setExchangeRate', 'addRepayment', 'sendPayout', 'createOrganization',
  ...format >= 4 ? ['saveGroup', 'submitSheet', 'proposeManualEntry', 'setProvisionTable'] : []])
  await record(...sent[field]);
// Who made a proposal cannot approve it; the second admin can.
for (const by of ['amina', 'baraka'])
  for (const [field, values, part] of [
    ['confirmMonthClosing', `id: "${february}"`, 'month proposedBy closedBy'],
    ['confirmLoanChange', `key: "${loans[1]}", proposal: ${number}`, 'outstandingAmount { amount } proposal { by }'],
    ['reversePayment', `key: "${bounced}", reason: "Bounced", enteredWrongly: false`,
      'waitsForSecondPerson payment { status }'],
    ['confirmRefund', `${ofProject}, fundingKey: "${refund.key}"`, 'status'],
    ['setExchangeRate', rate, 'rate { value }'],
  ])
    await record(by, `mutation { ${field}(commandId: "${by}-${field}" ${values}) { ${part} } }`);
await read('amina', 'lendingFigures', 'periodReport(from: "2026-02-01", until: "2026-02-28")');
await stop();
write('office-answers.jsonl', answers.map(one => JSON.stringify(one)).join('\n'));
process.exit();

// Returns the options with which the office uses it. A member's clock must agree with that of its database.
function startDatabase() {
  const isNew = !fs.existsSync(`${work}/postgres`);
  if (isNew) {
    fs.chmodSync(work, 0o711);
    execFileSync('install', ['-d', '-o', 'postgres', `${work}/postgres`]);
    postgres('initdb', '-U', 'growr', '-A', 'trust', '--no-sync', '-E', 'UTF8', '--locale=C');
    fs.writeFileSync(`${work}/shared.key`, randomBytes(32), { mode: 0o600 });
  }
  stopDatabase();
  postgres('pg_ctl', '-l', 'log', '-o', `-h 127.0.0.1 -p ${databasePort} -k ''`, 'start');
  if (isNew) postgres('createdb', 'growr');
  const member = storage === 'cluster' ? ['--member', 'one', '--cluster', memberHost] : [];
  return ['--database', database, ...member, ...sharedKey];
}

function stopDatabase() {
  if (fs.existsSync(`${work}/postgres/data/postmaster.pid`)) postgres('pg_ctl', '-m', 'fast', 'stop');
}

function postgres(tool, ...options) {
  const path = find('/usr/lib/postgresql', `bin/${tool}`);
  const server = { PGDATA: 'data', PGHOST: '127.0.0.1', PGPORT: databasePort, PGUSER: 'growr', HOME: '.' };
  // pg_ctl compares the server's time of start with its own, so both have the shifted clock.
  const clock = Object.entries(environment()).filter(([name]) => /^(LD_PRELOAD|FAKETIME)/.test(name));
  return execFileSync('setpriv', ['--reuid=postgres', '--regid=postgres', '--clear-groups',
    'env', ...clock.map(variable => variable.join('=')), path, ...options],
  { cwd: `${work}/postgres`, env: { PATH: process.env.PATH, ...server }, encoding: 'utf8', maxBuffer: Infinity });
}

function pack(name, folder, entry = '.') {
  execFileSync('tar', ['-czf', `${here}/${name}.tar.gz`, '-C', folder, '--exclude=./cores', entry]);
}

function writeBooks(name) {
  const audit = execFileSync(program, ['book', 'audit', '--data', data, '--json', ...sharedKey],
    { env: { ...process.env, GROWR_DATABASE: storage && database } });
  write(`${name}-books.json`,
    JSON.stringify(JSON.parse(audit).books, ['name', 'public', 'keyHex', 'length', 'treeHash'], 1));
}

function writeData(values) {
  const name = storage ? 'postgres' : 'office';
  const isCluster = storage === 'cluster' || undefined;
  write(`${name}.json`, JSON.stringify({ ...values, isCluster }, null, 1));
  writeBooks(name);
  if (isCluster) pack(name, work, './shared.key');
  else pack(name, data);
  if (!storage) return;
  // Older programs of psql do not know the commands \restrict and \unrestrict.
  const dump = postgres('pg_dump', '--no-owner', '--no-privileges', 'growr').replace(/^\\(un)?restrict .*\n/gm, '');
  fs.writeFileSync(`${here}/postgres.sql.gz`, gzipSync(dump, { level: 9 }));
}

// A committee grants a loan with charges, a guarantor and collateral. Its first repayment bounces, which costs a fee.
async function lendAgainstSecurity() {
  const offer = `projectKey: "${await openProject('Boats', `security: { guarantors: 1, cover: "100" },
    loanTerms: { type: FLAT, interestRate: "12", penalty: { bounceFee: ${kes(200)} },
      charges: [{ kind: INSURANCE, rate: "1" }, { kind: TAX, fixed: ${kes(50)} }] }`)}"`;
  await change('amina', 'fund', `${offer}, funding: { sourceId: "own", amount: ${kes(50000)},
    proof: "${randomUUID()}", valueDate: "2026-01-26" }`, 'status');
  const voter = async name => `{ userId: "${await idOf(name)}" ${format >= 7 ? 'isNoBorrower: true' : ''} }`;
  await change('amina', 'setCreditCommittee', `committee: { tiers: [{ from: ${kes(20000)}, votes: 2 }],
    voters: [${await voter('amina')}, ${await voter('baraka')}] }`, '');
  const loan = await apply(7, offer, 20000), ofLoan = `loanKey: "${loan}"`, member = await idOf('Member 7');

  await change('amina', 'setFileRules', 'rules: { areKept: true, retentionYears: 5 }', 'areKept');
  await change('amina', 'updateMemberFile',
    `userId: "${member}", expectedVersion: 0, details: { idNumber: "12345678", address: "Ahero" }`, '');
  const file = fs.readFileSync(`${tests}/../src/Growr.Host/Demo/Logos/kibuye.png`);
  const photo = await upload('amina', { path: `/files/${member}`, form: { file, kind: 'PORTRAIT' } }, 'photo.png');
  if (!photo.id) throw new Error(JSON.stringify(photo));

  await change('Member 7', 'nameGuarantor', `${ofLoan}, phone: "${phoneOf(1)}", amount: ${kes(10000)}`, 'hasPledges');
  const { hash } = await ask('Member 1', `{ guaranteePaper(${ofLoan}, number: 1) { hash } }`);
  await change('Member 1', 'signGuarantee', `${ofLoan}, number: 1, contractHash: "${hash}", ${pin}`, 'status');
  await change('amina', 'addCollateral',
    `${ofLoan}, kind: VEHICLE, identifier: "KMEA 123B", value: ${kes(30000)}, cover: "50", valuedOn: "2026-01-26"`);
  await change('baraka', 'approveLoan', `key: "${loan}", reason: "The boat pays for itself"`);
  await change('baraka', 'confirmDisbursement', `key: "${await sign(7, loan)}", proof: "SLIP7"`);

  const payment = await repay(loan, 3000);
  for (const by of ['amina', 'baraka'])
    await change(
      by, 'reversePayment', `key: "${payment}", reason: "Bounced", enteredWrongly: false`, 'waitsForSecondPerson');
  const fee = await change('amina', 'chargeBounceFee',
    `key: "${loan}", payment: "${payment}", reason: "No funds"`, 'proposal { number }');
  await change('baraka', 'confirmLoanChange', `key: "${loan}", proposal: ${fee.number}`);
  return { loan, member, photo: photo.id };
}

// The rate asks for 18,000 of interest, and the default cap on costs leaves 10,000. The project stays open.
async function lendAboveCostCap() {
  const project = await openProject('Traders', 'loanTerms: { type: FLAT, interestRate: "120" }');
  const offer = `projectKey: "${project}"`;
  await change('amina', 'fund', `${offer}, funding: { sourceId: "own", amount: ${kes(30000)},
    proof: "${randomUUID()}", valueDate: "2026-01-26" }`, 'status');
  const loan = await apply(8, offer, 10000, 18);
  await change('baraka', 'confirmDisbursement', `key: "${await sign(8, loan)}", proof: "SLIP8"`);
  return { project, loan };
}

// Of three imported members, one has a loan, one has only held money, and one is erased.
async function importLists() {
  async function store(admins, path, file, more) {
    let answer;
    for (const by of admins) answer = await upload(by, { path, form: { file, dryRun: 'false', ...more } });
    if (answer.errors || answer.code) throw new Error(`${path}: ${JSON.stringify(answer)}`);
  }
  const members = 'Member number,Name,Phone\nM101,Akinyi Odhiambo,0711000101\nM102,Kiprono Bett,0711000102\n'
    + 'M103,Nafula Wekesa,0711000103\n';
  await store(['amina'], '/imports/members', members);
  const [erased] = await nodesOf('amina', 'members(search: "Nafula")', 'id');
  await change('amina', 'eraseUser', `userId: "${erased.id}"`, 'userId');
  await store(['amina', 'baraka'], '/imports/loans',
    'Member number,Loan number,Loan amount,Date issued,Term,Interest rate,Principal balance,Next due date\n'
    + 'M101,L77,12000,2025-09-25,12,24,7400,2026-03-25\n', { projectKey: project, on: '2026-03-05' });
  await store(['amina', 'baraka'], '/imports/repayments',
    'Member number,Name,Amount\nM101,Akinyi Odhiambo,1000\nM102,Kiprono Bett,800\n',
    { proof: 'PAYROLL3', valueDate: '2026-03-05', transferTotal: '2500' });
  await change('amina', 'correctTransferTotal', `rail: BANK, proof: "PAYROLL3", transferTotal: ${kes(2100)}`, '');
  const held = await change('amina', 'proposeManualEntry', `kind: HELD, heldFor: UNKNOWN_PAYER, account: BANK,
    amount: ${kes(450)}, reference: "UNKNOWN1", valueDate: "2026-03-05"`);
  await change('baraka', 'confirmCashEntry', `id: "${held}"`);
  return { members, erased: erased.id };
}

// January is closed by now, and its exports gain a column.
async function addBranches() {
  const exports = [];
  for (const path of exportPaths) exports.push(JSON.stringify(await download(path)));
  write(`${storage ? 'postgres' : 'office'}-before-branches.jsonl`, exports.join('\n'));
  for (const name of ['Ahero', 'Awasi']) await change('amina', 'saveBranch', `name: "${name}"`, 'id');
  await change('amina', 'assignBranch', `branch: 1, userIds: ["${await idOf('Member 6')}"]`, '');
}

// One sheet is booked. The next is above the agent's limit of cash and waits, as does a manual entry.
async function collectAtMeetings() {
  const phone = `phone: "${phoneOf(9)}"`;
  tokens.juma = await change(null, 'registerOriginator',
    `${phone}, otp: "${await invite('amina', 'Juma', `type: ORIGINATOR_AGENT, ${phone}`)}", ${pin}`, 'accessToken');
  const card = await ask('amina',
    mutation('addMember', 'member: { name: "Wanjiru", type: BORROWER, hasNoPhone: true }', 'otp cardNumber'));
  await change(null, 'registerBorrower', `phone: "${card.cardNumber}", otp: "${card.otp}", ${pin}`, 'accessToken');
  await updateOrganization(`agentCashMax: ${kes(1000)}, helpContact: "Call 0711 000 000"`);
  const members = await nodesOf('amina', 'members(type: BORROWER)', 'id name');
  const agent = `agentId: "${await idOf('juma')}"`;
  for (const [name, names, loan] of
    [['Market', ['Member 5', 'Wanjiru'], loans[4]], ['Lakeside', ['Member 4'], loans[3]]]) {
    const ids = JSON.stringify(members.filter(member => names.includes(member.name)).map(member => member.id));
    await change('amina', 'assignBorrowers', `${agent}, borrowerIds: ${ids}`, '');
    const group = await change('amina', 'saveGroup', `group: { name: "${name}", ${agent}, memberIds: ${ids} }`, 'id');
    const by = name === 'Market' ? 'juma' : 'amina', amount = kes(name === 'Market' ? 700 : 4000);
    const sheet = await change(by, 'openSheet', `groupId: "${group}", on: "2026-03-05"`, 'id');
    await change(by, 'submitSheet',
      `id: "${sheet}", lines: [{ loanKey: "${loan}", amount: ${amount} }], total: ${amount}`, 'status');
  }
  await change('amina', 'proposeManualEntry',
    `kind: CHARGE, account: BANK, amount: ${kes(35)}, reference: "FEE", valueDate: "2026-03-05"`, 'status');
}

async function updateOrganization(changes) {
  const [{ version }] = await ask('amina', '{ myOrganizations { version } }');
  await change('amina', 'updateOrganization', `changes: { ${changes} }, expectedVersion: ${version}`, 'id');
}

// Somebody pays from the connected wallet without the node. One admin dismisses that, and proposes another wallet.
async function proposeWithWallets() {
  const lightning = 'provider: "LIGHTNING"';
  async function propose({ connection }, payoutsUpTo) {
    const { proposal } = await change('amina', 'connectRail',
      `${lightning}, ${settingsOf({ connection, payoutsUpTo, payoutsPerDay: 90000 })}`,
      'wallet { proposal { id } }');
    return mutation('confirmRail', `${lightning}, proposalId: "${proposal.id}"`,
      'settings { name value } wallet { isConnected }');
  }
  const wallet = await post(`${wallets}wallets`, {});
  await ask('baraka', await propose(wallet, 50000));
  await until(async () =>
    (await ask('amina', '{ rails { wallet { readUntil } } }')).some(rail => rail.wallet?.readUntil));
  const [proof] = await post(`${wallets}wallets/${wallet.id}/others`, { count: 1, type: 'outgoing', amount: 5e6 });
  await change('amina', 'retryRail', lightning, 'provider');
  await until(async () => (await nodesOf('amina', 'unknownSpends', 'proof')).length);
  const dismissal = () => mutation('dismissSpend', `${lightning}, proof: "${proof}"`, '');
  await ask('amina', dismissal());
  waits('spend', '{ unknownSpends { edges { node { proof dismissedBy } } } }', { query: dismissal() });
  waits('wallet', '{ rails { wallet { proposal { id proposedBy proposedAt } } } }',
    { query: await propose(await post(`${wallets}wallets`, {}), 60000) });
}

// A fund on another node has the office's contract, and one of its two admins has signed.
async function proposeInFund() {
  const fund = await startFund('--join', peerHost, '--trust', nodeDid);
  await register('otto', 'registerOperator', `setupCode: "${fund.setupCode}", name: "Otto"`);
  const { id: heron } = await ask('otto', mutation('createOrganization', `organization: { name: "Heron", country: "NL",
    legalName: "Heron Capital", kind: INVESTOR, timeZone: "UTC", currency: "EUR" }`, 'id'));
  for (const name of ['ines', 'joost'])
    await register(name, 'registerOriginator',
      `otp: "${await invite('otto', name, `type: ORIGINATOR_ADMIN, organizationId: "${heron}", ${email(name)}`)}"`);
  const first = async (list, part) => {
    let value;
    await until(async () => value = (await nodesOf('ines', list, part))[0]?.[part]);
    return value;
  };
  const seen = part => first('remoteIntents(refresh: true)', part);
  const id = `id: "${await change('ines', 'requestRemoteInvitation', `${ofProject}, message: "We lend to farmers.",
    organizationDid: "${await first('networkProjects', 'organizationDid')}"`, 'id')}"`;
  await change('amina', 'approveInvestor', `intentId: "${await seen('intentId')}"`, 'id');
  await until(async () => await seen('status') === 'INVITED');
  await change('ines', 'acceptRemoteInvitation',
    `${id}, commitment: { amount: ${kes(5000)}, sourceId: "senior", investorAddress: "7788 0012" }`, 'id');
  const signing = `${id}, contractHash: "${await seen('contractHash')}", ${password}
    ${format >= 7 ? 'waitsForBackup: false' : ''}`;
  await change('ines', 'signRemoteContract', signing, 'id');
  waits('fund', `{ remoteIntent(${id}) { proposal { action by } } }`,
    { query: mutation('signRemoteContract', signing, 'waitingStep proposal { by }') }, 'joost');
}

// Under BASIC, one admin would decide these alone.
async function proposeUnderStrict() {
  if (format === 6) await updateOrganization('hasSafeguards: true');
  if (format < 7) await updateOrganization('approvalPolicy: STRICT');
  const table = 'table: { suspendFromDays: 45, classes: [{ class: PERFORMING, fromDays: 0, rate: "2" }] }';
  await change('amina', 'setProvisionTable', table, 'suspendFromDays');
  waits('provisions', '{ provisionProposal { proposedBy table { suspendFromDays } } }',
    { query: mutation('setProvisionTable', table, 'suspendFromDays') });

  const file = 'Name,Loan amount,Date issued,Term,Interest rate,Principal balance,Next due date\n'
    + 'Wanjiru,2400,2025-09-25,12,24,1450,2026-03-25\n';
  const list = { path: '/imports/loans', form: { file, projectKey: project, on: '2026-03-05', dryRun: 'false' } };
  const answer = await upload('amina', list), lists = '{ importProposals { proposedBy loans principal { amount } } }';
  if (!(await ask('amina', lists)).length) throw new Error(JSON.stringify(answer));
  waits('import', lists, list);

  const mtn = settingsOf({ environment: 'mtnsim', currency: 'KES', collectionKey: 'collection-key',
    collectionUser: 'collection-user', collectionSecret: 'collection-secret' });
  const { id } =
    await change('amina', 'connectRail', `provider: "MTN_MOMO", url: "${provider}", ${mtn}`, 'proposal { id }');
  waits('provider', '{ rails { proposal { id proposedBy proposedAt } } }',
    { query: mutation('confirmRail', `provider: "MTN_MOMO", proposalId: "${id}"`, 'settings { name value }') });
}

// This proposal waits in the inbox's own table.
async function proposeCopies() {
  const { recipient } = await ask('amina', '{ newRecoveryKey { recipient } }');
  await change('amina', 'setOrganizationBackup',
    `recipient: "${recipient}", bucket: "${away}copies", accessKey: "access", secretKey: "secret"`, 'isDue');
}

async function backUp() {
  const { recipient, secret } = await ask('olive', '{ newRecoveryKey { recipient secret } }');
  await change('olive', 'setBackupRecipient', `recipient: "${recipient}"`, '');
  await until(async () => (await ask('olive', '{ backups { lastGoodAt } }')).lastGoodAt);
  return secret;
}

async function backUpAgain() {
  await change('olive', 'backUpNow', '', '');
  await until(async () => (await ask('olive', '{ backups { kept { needs } } }')).kept[0].needs);
}

function backUpByHand(name, ...options) {
  execFileSync(program, ['backup', '--data', data, '--to', `${here}/${name}`, ...sharedKey, ...options], {
    env: { ...environment(), GROWR_DATABASE: storage && database, GROWR_BACKUP_PASSPHRASE: 'four random words here' },
  });
}

// Each backup ends with the same repayment. Of the automatic ones from release 1.4.0, only the differential has it.
async function recordBackups() {
  for (const file of fs.readdirSync(here)) fs.rmSync(`${here}/${file}`, { recursive: true });
  await change('amina', 'createWebhook', `url: "${away}", topics: [PAYMENTS]`, 'secret');
  const earlyKey = format >= 5 ? await backUp() : undefined;
  await repay(loans[0], 2500);
  const copyKey = format >= 5 ? await sendCopy() : undefined;
  await pause(4000);
  if (earlyKey) await backUpAgain();
  const recoveryKey = format === 4 ? await backUp() : earlyKey;
  await stop();
  if (recoveryKey) fs.cpSync(backups[1], `${here}/automatic`, { recursive: true });
  backUpByHand('by-hand');
  if (copyKey) backUpByHand('copy-by-hand', '--organization', organization);
  const facts = { at: '2026-01-26T09:00:00Z', url, organization, secrets, loans, recoveryKey, copyKey };
  write('office.json', JSON.stringify(facts, null, 1));
  writeBooks('office');
}

async function sendCopy() {
  const { recipient, secret } = await ask('amina', '{ newRecoveryKey { recipient secret } }');
  const bucket = await serveBucket(`${here}/automatic-copy`);
  for (const by of ['amina', 'baraka'])
    await change(by, 'setOrganizationBackup',
      `recipient: "${recipient}", bucket: "${bucket}", accessKey: "access", secretKey: "secret"`, 'isDue');
  const status = `{ backups(organizationId: "${organization}") { lastGoodAt } }`;
  await until(async () => (await ask('amina', status)).lastGoodAt);
  return secret;
}

// Answers the few requests of S3 that a node needs to store a copy, and keeps the files in a folder.
async function serveBucket(folder) {
  fs.mkdirSync(folder);
  const entries = () => fs.readdirSync(folder)
    .map(name => `<Contents><Key>${name}</Key><Size>${fs.statSync(`${folder}/${name}`).size}</Size></Contents>`);
  const port = await listen(http.createServer(async (request, response) => {
    const name = new URL(request.url, away).pathname.split('/')[2];
    const file = `${folder}/${name}`;
    if (!name) return response.end(`<ListBucketResult>${entries().join('')}</ListBucketResult>`);
    if (request.method === 'PUT') fs.writeFileSync(file, Buffer.concat(await request.toArray()));
    if (request.method === 'DELETE') fs.rmSync(file, { force: true });
    response.end(request.method === 'GET' ? fs.readFileSync(file) : undefined);
  }));
  return `http://127.0.0.1:${port}/copies`;
}

// Approves each proposal, and puts the office's folder back. The office is off the network, so the fund's step waits.
async function recordApprovals() {
  fs.cpSync(data, `${work}/kept`, { recursive: true });
  await control('mode', { down: false });
  await Promise.all([start(at), startFund()]);
  await signIn(['baraka', 'joost']);
  for (const proposal of Object.values(proposals)) {
    proposal.ended = { ...proposal.waiting };
    for (const call of [proposal.waiting, proposal.approval, proposal.ended])
      call.answer = call.form ? await upload(call.by, call) : await send(call.by, call.query);
  }
  await stop();
  await control('mode', { down: true });
  fs.rmSync(data, { recursive: true });
  fs.renameSync(`${work}/kept`, data);
  write(storage ? 'postgres-proposals.json' : 'proposals.json', JSON.stringify(proposals, null, 1));
}
