// Runs an office on a released program, 1.2.0 or later, and writes its files into the folder of that release's format.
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

const tests = `${import.meta.dirname}/../..`, program = process.argv[2];
const [release, minor] = `${execFileSync(program, ['--version'])}`.match(/^1\.(\d+)\.\d+/);
const format = Number(minor) + 1, here = `${import.meta.dirname}/format-${format}`;
fs.mkdirSync(here, { recursive: true });
const graphql = createRequire(`${tests}/peers/`)('graphql');
const schema = graphql.buildSchema(
  fs.readFileSync(`${tests}/Growr.Interop.Tests/Golden/schema-${release}.graphql`, 'utf8'), { assumeValid: true });
const work = fs.mkdtempSync(`${tmpdir()}/growr-office-`), data = `${work}/office`, children = [];
process.on('exit', () => { children.forEach(child => child.kill('SIGKILL')); fs.rmSync(work, { recursive: true }); });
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
const backups = format >= 4 ? ['--backup-to', fs.mkdtempSync(`${work}/backups-`)] : [];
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

const nodes = [];
let shift;
const environment = () => ({
  ...process.env, LD_PRELOAD: fs.globSync('/usr/lib/*/faketime/libfaketimeMT.so.1')[0], FAKETIME: `${shift}`,
  FAKETIME_DONT_FAKE_MONOTONIC: '1', FAKETIME_FORCE_MONOTONIC_FIX: '0',
});
async function run(folder, address, options) {
  const node = spawn(program, ['run', '--data', folder, '--http', new URL(address).host, '--public-url', address,
    '--ask-loopback', '--http-user-rate', '0', '--json', '--bitcoin-network', 'regtest', ...options],
  { env: environment(), stdio: ['ignore', 'pipe', 'inherit'] });
  nodes.push(node);
  children.push(node);
  return JSON.parse(await firstLine(node));
}
function start(time, ...options) {
  shift = Math.round((Date.parse(time) - Date.now()) / 1000);
  return run(data, url, ['--listen', peerHost, ...options]);
}
const startFund = (...options) => run(`${work}/fund`, fundUrl, ['--listen', '127.0.0.1:0', ...network, ...options]);
const stop = () => Promise.all(nodes.splice(0).map(node => (node.kill(), once(node, 'exit'))));
async function until(holds) {
  for (let looks = 0; !await holds(); looks++, await pause(500))
    if (looks > 120) throw new Error(`Waited in vain for ${holds}`);
}

const tokens = {}, secrets = {}, sent = {}, fundStaff = ['otto', 'ines', 'joost'];
const headers = by => tokens[by] ? { authorization: `Bearer ${tokens[by]}` } : {};
const post = async (address, body, more) => (await fetch(address,
  { method: 'POST', body: JSON.stringify(body), headers: { 'content-type': 'application/json', ...more } })).json();
const send = (by, query) => post(`${fundStaff.includes(by) ? fundUrl : url}/graphql`, { query }, headers(by));
async function upload(by, { path, form }) {
  const body = new FormData();
  for (const [name, value] of Object.entries(form))
    body.append(name, name === 'file' ? new File([value], 'list.csv') : value);
  return (await fetch(url + path, { method: 'POST', body, headers: headers(by) })).json();
}
const mutation = (field, values, part) =>
  `mutation { ${field}(commandId: "${randomUUID()}" ${values}) ${part && `{ ${part} }`} }`;
async function ask(by, query) {
  const answer = await send(by, query);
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
    tokens[name] = await change(name, 'loginByEmail',
      `${email(name)}, ${password}, secondFactor: "${codeOf(name)}"`, 'accessToken');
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
    networkName: BANK, bank: { name: "Ahero", account: "0110 4422" },
    tokenName: "KES", fundingMinAmount: ${kes(100)}, fundingMaxAmount: ${kes(900000)} }`);
await change('amina', 'activateProject', `key: "${project}"`);
if (format >= 4)
  await change('amina', 'setSeniorTerms',
    `${ofProject}, terms: { cureDays: 30, days: [{ on: "2027-06-30", principalPercent: "100" }] }`, '__typename');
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
const { nodeDid } = await start('2026-03-05T08:00:00Z', ...network, ...format >= 4 ? ['--today', '2026-03-05'] : []);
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
waits('reversal', '{ reversalRequests { edges { node { id by at reason } } } }',
  { query: mutation('reversePayment', `key: "${bounced}", reason: "Bounced"`, 'payment { status }') });
waits('rate', '{ ratesToConfirm { by rate { value } } }',
  { query: mutation('setExchangeRate', rate, 'rate { value }') });
const settings = settingsOf({
  shortCode: '600999', consumerKey: 'sim-key', consumerSecret: 'sim-secret', passkey: 'sim-passkey',
  initiatorName: 'sim-initiator', securityCredential: 'sim-credential',
});
await change('amina', 'connectRail', `provider: "MPESA", url: "${provider}", ${settings}`, 'provider');
// A kept connection could end unnoticed while this script waits for a program.
const control = (path, body) =>
  fetch(`${provider}sim/${path}`, { method: 'POST', body: JSON.stringify(body), headers: { connection: 'close' } });
await control('pay', { ref: 'unknown', amount: 700, msisdn: '254722000000', at: '20260305110000' });
await until(async () => (await ask('amina', '{ unmatchedRepayments { edges { cursor } } }')).edges.length);
const { payout } = await sign(6);
if (format >= 4) {
  await collectAtMeetings();
  await proposeWithWallets();
  await proposeInFund();
  await register('ida', 'registerInvited', `otp: "${await invite('amina', 'Ida', `type: AUDITOR, ${email('ida')}`)}"`);
}
await stop();

// Then nobody outside answers any more.
await control('mode', { down: true });
await start('2026-03-05T08:10:00Z', ...messaging, ...backups);
await signIn();
// The last backup is then a differential one, which alone has the work below.
const earlyKey = format >= 5 ? await backUp() : undefined;
const webhookSecret = await change('amina', 'createWebhook', `url: "${away}", topics: [PAYMENTS]`, 'secret');
const repayment = await repay(loans[3], 1234);
await invite('amina', 'Chege', `type: ORIGINATOR_ADMIN, ${email('chege')}`);
await change('baraka', 'sendPayout', `key: "${payout}"`);
if (format >= 4) await proposeUnderStrict();
if (format >= 5) await proposeCopies();
await pause(8000);
if (format >= 5) await backUpAgain();
const recoveryKey = format === 4 ? await backUp() : earlyKey;
await stop();

const write = (name, value) => fs.writeFileSync(`${here}/${name}`, `${value}\n`);
const at = '2026-03-05T08:15:00Z';
write('office.json', JSON.stringify(
  { at, url, away, provider, wallets, organization, secrets, recoveryKey, webhookSecret, repayment, payout }, null, 1));
write('office-books.json', JSON.stringify(
  JSON.parse(execFileSync(program, ['book', 'audit', '--data', data, '--json'])).books,
  ['name', 'public', 'keyHex', 'length', 'treeHash'], 1));
for (const name of format >= 4 ? ['office', 'fund'] : ['office'])
  execFileSync('tar', ['-czf', `${here}/${name}.tar.gz`, '-C', `${work}/${name}`, '--exclude=./cores', '.']);
for (const file of fs.globSync(`${here}/office.{backup,copy}*`)) fs.rmSync(file, { recursive: true });
if (format >= 5) backUpByHand('office.copy', '--organization', organization);
if (format >= 4) {
  fs.cpSync(backups[1], `${here}/office.backup`, { recursive: true });
  await recordApprovals();
} else
  backUpByHand('office.backup');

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
for (const name of ['loans', 'payments', 'funding', 'journal']) {
  const path = `/export/${name}.csv?from=2026-01-01&until=2026-01-31`;
  answers.push({ by: 'amina', path, answer: await (await fetch(url + path, { headers: headers('amina') })).text() });
}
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
    ['reversePayment', `key: "${bounced}", reason: "Bounced"`, 'waitsForSecondPerson payment { status }'],
    ['confirmRefund', `${ofProject}, fundingKey: "${refund.key}"`, 'status'],
    ['setExchangeRate', rate, 'rate { value }'],
  ])
    await record(by, `mutation { ${field}(commandId: "${by}-${field}" ${values}) { ${part} } }`);
await read('amina', 'lendingFigures', 'periodReport(from: "2026-02-01", until: "2026-02-28")');
await stop();
write('office-answers.jsonl', answers.map(one => JSON.stringify(one)).join('\n'));
process.exit();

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
  const signing = `${id}, contractHash: "${await seen('contractHash')}", ${password}`;
  await change('ines', 'signRemoteContract', signing, 'id');
  waits('fund', `{ remoteIntent(${id}) { proposal { action by } } }`,
    { query: mutation('signRemoteContract', signing, 'waitingStep proposal { by }') }, 'joost');
}

// Under BASIC, one admin would decide these alone.
async function proposeUnderStrict() {
  await updateOrganization('approvalPolicy: STRICT');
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
  execFileSync(program, ['backup', '--data', data, '--to', `${here}/${name}`, ...options],
    { env: { ...environment(), GROWR_BACKUP_PASSPHRASE: 'four random words here' } });
}

// Approves each proposal, and puts the office's data back. The office is off the network, so the fund's step waits.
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
  write('proposals.json', JSON.stringify(proposals, null, 1));
}
