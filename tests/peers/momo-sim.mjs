// Simulates M-Pesa (Daraja) and MTN MoMo after their public contracts. It listens and calls on loopback only.
//   node momo-sim.mjs [PORT]    0 or none: a free port. First line: mobile money http://127.0.0.1:PORT
// M-Pesa: shortCode 600999, consumerKey sim-key, consumerSecret sim-secret, passkey sim-passkey,
//   initiatorName sim-initiator, securityCredential sim-credential, pullNumber 254700000999.
//   The B2C short code 600998 has its own app and operator: b2c-key, b2c-secret, b2c-initiator, b2c-credential.
// MoMo: environment sandbox (EUR) or mtnsim (KES); collectionKey collection-key, collectionUser collection-user,
//   collectionSecret collection-secret, and likewise disbursement-key, -user, -secret. It calls back by POST for
//   collections and by PUT for disbursements.
// POST /sim/pay {ref, amount, msisdn, times?, delayMs?, lose?, hashed?, at?, id?} -> {accepted, id}
// POST /sim/mode {payout?: ok|fail|timeout-then-ok|silent|hang|error|error-but-paid,
//   prompt?: ok|decline|silent|ignored, down?, mute?, delayMs?} changes what it names. hang pays and calls back, but
//   never answers the order's first request. error is M-Pesa's result 17 and MoMo's INTERNAL_PROCESSING_ERROR.
//   register?: again|once|cut: once refuses further addresses, as production does; cut takes them and gives no answer.
//   payout: lost accepts an order and forgets it; dropped also calls M-Pesa's QueueTimeOutURL.
//   refuse?: {END_OF_PATH: a name in REFUSALS, or a code of MoMo}; result?, status?: M-Pesa's code for payouts, and for
//   status and balance queries (0 for none); credential?: the one that sim-initiator has now.
//   patienceMs?: how long a callback waits for its answer.
// POST /sim/revive pays MoMo's failed transfers after all, without a callback.
// POST /sim/finish waits for the callbacks that were begun since its last call, and answers whether there were any.
// POST /sim/reverse {id}; POST /sim/expire ends all tokens; GET /sim/state
import { createHash, randomUUID } from 'node:crypto';
import http from 'node:http';
import { setTimeout as wait } from 'node:timers/promises';

const SHORT_CODE = '600999', PAGE_ROWS = 3, HANG = Symbol('no answer'), CUT = Symbol('line cut');
const FORBIDDEN = /m-?pesa|safaricom|exe|cmd|sql|query/i, PHONE = /^254\d{9}$/, WHOLE = /^[1-9]\d*$/, ANY = /./;
const UUID = /^[0-9a-f]{8}-[0-9a-f]{4}-4[0-9a-f]{3}-[89ab][0-9a-f]{3}-[0-9a-f]{12}$/;
const mode = { payout: 'ok', prompt: 'ok', register: 'again', down: false, mute: false, delayMs: 0 };
Object.assign(mode, { refuse: {}, result: 0, status: 0, credential: 'sim-credential', patienceMs: 8000 });
const B2C_CODE = '600998', requests = {};
const REFUSALS = {
  product: [401, '401.003.01', 'Error Occurred - Invalid Access Token - Invalid API call as no apiproduct match found'],
  spike: [500, '500.003.02', 'Error Occurred: Spike Arrest Violation'],
  quota: [500, '500.003.03', 'Error Occurred: Quota Violation'],
  internal: [500, '500.001.1001', 'Internal Server Error'],
  busy: [500, '500.001.1001',
    'Unable to lock subscriber, a transaction is already in process for the current subscriber'],
  passkey: [500, '500.001.1001', 'Wrong credentials'],
  forbidden: [403, '403.002.1001', 'You are not authorized to initiate this transaction'],
};
const tokens = new Map(), prompts = new Map(), orders = new Map(), payments = [], callbacks = [];
let confirmationUrl = null, validationUrl = null, isPullRegistered = false, serial = 0;

const receipt = () => 'SL' + String(++serial).padStart(8, '0');
const base64 = text => Buffer.from(text).toString('base64');
const kenyanTime = () => new Date(Date.now() + 3 * 3600_000).toISOString().replace(/\D/g, '').slice(0, 14);
const written = (time, form) => time.replace(/(....)(..)(..)(..)(..)(..)/, form);
let underWay = null;
const later = (work, delayMs = mode.delayMs) => {
  underWay = Promise.all([underWay, wait(delayMs).then(work).catch(console.error)]);
};
const isLoopback = url => URL.canParse(url) && /^http:\/\/127\.0\.0\.1(:\d+)?$/.test(new URL(url).origin);
const CALLBACK = { test: url => isLoopback(url) && !FORBIDDEN.test(url) };
const paymentOf = id => payments.find(payment => payment.id === id);
const movedBy = id => paymentOf(id) ?? [...orders.values()].find(order => id && order.proof === id);

async function call(url, body, method = 'POST') {
  if (mode.mute || !isLoopback(url)) return null;
  let status = 0;
  try {
    const answer = await fetch(url, {
      method, headers: { 'content-type': 'application/json' }, body: JSON.stringify(body),
      redirect: 'manual', signal: AbortSignal.timeout(mode.patienceMs),
    });
    status = answer.status;
    return answer.ok ? await answer.json() : null;
  } catch {
    return null;
  } finally {
    callbacks.push({ url, status });
  }
}

function issueToken(product) {
  const token = randomUUID();
  tokens.set(`Bearer ${token}`, product);
  return token;
}

// M-Pesa
const fault = (status, errorCode, errorMessage) => [status, { requestId: randomUUID(), errorCode, errorMessage }];
const accepted = more => [200, { ResponseCode: '0', ResponseDescription: 'Accepted', ...more }];
const isOperator = (name, body) => `${name} ${body.SecurityCredential}`
  === (body.PartyA === B2C_CODE ? 'b2c-initiator b2c-credential' : `sim-initiator ${mode.credential}`);
const hasPassword = body => body.Password === base64(`${SHORT_CODE}sim-passkey${body.Timestamp}`);
const result = (code, id, values) => ({ Result: {
  ResultType: 0, ResultCode: code, ResultDesc: code === 0 ? 'Processed.' : 'Not processed.',
  ConversationID: `AG_${++serial}`, TransactionID: id ?? 'SL00000000',
  ResultParameters: values && { ResultParameter: Object.entries(values).map(([Key, Value]) => ({ Key, Value })) },
} });
const confirmation = payment => ({
  TransactionType: 'Pay Bill', TransID: payment.id, TransTime: payment.at, TransAmount: payment.amount.toFixed(2),
  BusinessShortCode: SHORT_CODE, BillRefNumber: payment.ref, InvoiceNumber: '', MSISDN: payment.msisdn, FirstName: 'A',
});

function push(body) {
  if (!hasPassword(body)) return fault(500, '500.001.1001', 'Wrong credentials');
  const ids = { MerchantRequestID: randomUUID(), CheckoutRequestID: `ws_CO_${++serial}` }, how = mode.prompt;
  prompts.set(ids.CheckoutRequestID, null);
  if (how !== 'ignored') later(async () => {
    const tell = more => call(body.CallBackURL, { Body: { stkCallback: { ...ids, ResultDesc: 'Ended.', ...more } } });
    prompts.set(ids.CheckoutRequestID, how === 'decline' ? '1032' : '0');
    if (how === 'decline') return tell({ ResultCode: 1032 });
    const payment = {
      id: receipt(), ref: body.AccountReference, amount: +body.Amount, msisdn: String(body.PartyA), at: kenyanTime(),
    };
    payments.push(payment);
    if (how === 'silent') return;
    const values = {
      Amount: payment.amount, MpesaReceiptNumber: payment.id, Balance: undefined, TransactionDate: +payment.at,
      PhoneNumber: +payment.msisdn,
    };
    const Item = Object.entries(values).map(([Name, Value]) => ({ Name, Value }));
    await tell({ ResultCode: 0, CallbackMetadata: { Item } });
    await call(confirmationUrl, confirmation(payment));
  });
  return accepted(ids);
}

function askPush(body) {
  if (!hasPassword(body)) return fault(500, '500.001.1001', 'Wrong credentials');
  const code = prompts.get(body.CheckoutRequestID);
  if (code === undefined) return fault(400, '400.002.02', 'Bad Request - Invalid CheckoutRequestID');
  if (code === null) return fault(500, '500.001.1001', 'The transaction is being processed');
  return accepted({ CheckoutRequestID: body.CheckoutRequestID, ResultCode: code, ResultDesc: 'Ended.' });
}

function payOut(body) {
  const orderId = body.OriginatorConversationID, how = mode.payout;
  if (orders.has(orderId)) {
    orders.get(orderId).requests++;
    return fault(500, '500.002.1001', 'Duplicate OriginatorConversationID.');
  }
  if (how === 'dropped') later(() => call(body.QueueTimeOutURL, result(1)));
  if (how === 'dropped' || how === 'lost') return accepted();
  const order = { orderId, isPayout: true, phone: String(body.PartyB), amount: +body.Amount, requests: 1 };
  orders.set(orderId, order);
  later(async () => {
    const code = !isOperator(body.InitiatorName, body) ? 2001 : how === 'fail' ? 1 : how === 'error' ? 17 : mode.result;
    order.hasFailed = code !== 0;
    if (order.hasFailed) return call(body.ResultURL, result(code));
    if (how === 'timeout-then-ok') await call(body.QueueTimeOutURL, result(1));
    Object.assign(order, { proof: receipt(), at: kenyanTime() });
    if (how === 'error-but-paid') return call(body.ResultURL, result(17));
    if (how !== 'silent') await call(body.ResultURL, result(0, order.proof, {
      TransactionAmount: order.amount, TransactionReceipt: order.proof,
      TransactionCompletedDateTime: written(order.at, '$3.$2.$1 $4:$5:$6'),
    }));
  });
  return how === 'hang' ? HANG : accepted({ OriginatorConversationID: orderId });
}

function statusOf(body) {
  if (!isOperator(body.Initiator, body)) return result(2001);
  if (mode.status) return result(mode.status);
  const id = body.TransactionID, found = id ? movedBy(id) : orders.get(body.OriginalConversationID);
  if (!found) return result(id ? 2032 : 2033);
  const ReceiptNo = found.id ?? found.proof;
  return result(0, null, {
    CreditPartyName: `${found.phone ?? SHORT_CODE} - A`, TransactionReason: undefined, ReceiptNo,
    TransactionStatus: found.reversed ? 'Reversed' : found.hasFailed ? 'Declined' : ReceiptNo ? 'Completed' : 'Pending',
    Amount: found.amount, FinalisedTime: found.at && +found.at,
  });
}

function reversalOf(body) {
  if (!isOperator(body.Initiator, body)) return result(2001);
  const payment = paymentOf(body.TransactionID);
  if (payment?.amount !== +body.Amount) return result('R000002');
  if (payment.reversed) return result('R000001');
  payment.reversed = true;
  return result(0, receipt(), { Amount: payment.amount, TransCompletedTime: +kenyanTime() });
}

function pull(body) {
  if (!isPullRegistered) return fault(400, '400.001', 'Invalid ShortCode');
  const [from, to] = [body.StartDate, body.EndDate].map(time => time.replace(/\D/g, ''));
  const rows = payments.filter(payment => payment.at >= from && payment.at <= to)
    .slice(+body.OffSetValue, +body.OffSetValue + PAGE_ROWS).map(payment => ({
      transactionId: payment.id, trxDate: written(payment.at, '$1-$2-$3T$4:$5:$6+03:00'), msisdn: payment.msisdn,
      transactiontype: 'c2b-pay-bill-debit', billreference: payment.ref, amount: String(payment.amount),
    }));
  return [200, { ResponseCode: rows.length ? '1000' : '1001', Response: [rows] }];
}

function register(body) {
  if (confirmationUrl && mode.register === 'once') return fault(500, '500.003.1001', 'Urls are already registered');
  ({ ConfirmationURL: confirmationUrl, ValidationURL: validationUrl } = body);
  return mode.register === 'cut' ? CUT : accepted();
}

const sumOf = all => all.filter(one => !one.reversed).reduce((sum, one) => sum + one.amount, 0);
const paidOut = () => sumOf([...orders.values()].filter(order => order.isPayout && order.proof));

// The account for payouts begins with a million, and each payout costs one per cent.
function balanceOf(body) {
  if (!isOperator(body.Initiator, body)) return result(2001);
  if (mode.status) return result(mode.status);
  const accounts = body.PartyA === B2C_CODE
    ? { Utility: 1e6 - paidOut(), 'Charges Paid': 0 - paidOut() / 100 }
    : { Working: 0, Utility: sumOf(payments) };
  return result(0, null, { AccountBalance: Object.entries(accounts)
    .map(([name, sum]) => `${name} Account|KES|${sum.toFixed(2)}|${sum.toFixed(2)}|0.00|0.00`).join('&') });
}

const byCallback = work => body => (later(() => call(body.ResultURL, work(body))), accepted());
const OURS = new RegExp(`^${SHORT_CODE}$`), TIME = /^\d{4}-\d\d-\d\d \d\d:\d\d:\d\d$/;
const PAYING = new RegExp(`^(${SHORT_CODE}|${B2C_CODE})$`);
const OPERATED = { SecurityCredential: ANY, Remarks: /^.{2,100}$/, ResultURL: CALLBACK, QueueTimeOutURL: CALLBACK };
const darajaRoutes = {
  '/mpesa/c2b/v2/registerurl': [
    { ShortCode: OURS, ResponseType: /^(Completed|Cancelled)$/, ConfirmationURL: CALLBACK, ValidationURL: CALLBACK },
    register],
  '/mpesa/stkpush/v1/processrequest': [{
    BusinessShortCode: OURS, Timestamp: /^\d{14}$/, TransactionType: /^CustomerPayBillOnline$/, Amount: WHOLE,
    PartyA: PHONE, PartyB: OURS, PhoneNumber: PHONE, CallBackURL: CALLBACK, AccountReference: /^.{1,12}$/,
    TransactionDesc: /^.{1,13}$/ }, push],
  '/mpesa/stkpushquery/v1/query': [{ BusinessShortCode: OURS, Timestamp: /^\d{14}$/ }, askPush],
  '/mpesa/b2c/v3/paymentrequest': [{
    ...OPERATED, OriginatorConversationID: ANY, CommandID: /^BusinessPayment$/, Amount: WHOLE, PartyA: PAYING,
    PartyB: PHONE }, payOut],
  '/mpesa/transactionstatus/v1/query': [
    { ...OPERATED, CommandID: /^TransactionStatusQuery$/, PartyA: PAYING, IdentifierType: /^4$/ },
    byCallback(statusOf)],
  '/mpesa/accountbalance/v1/query': [
    { ...OPERATED, CommandID: /^AccountBalance$/, PartyA: PAYING, IdentifierType: /^4$/ }, byCallback(balanceOf)],
  '/mpesa/reversal/v1/request': [{
    ...OPERATED, CommandID: /^TransactionReversal$/, TransactionID: ANY, Amount: ANY, ReceiverParty: OURS,
    RecieverIdentifierType: /^11$/ }, byCallback(reversalOf)],
  '/pulltransactions/v1/register': [
    { ShortCode: OURS, RequestType: /^Pull$/, NominatedNumber: /^254700000999$/, CallBackURL: CALLBACK }, () => {
      const ResponseStatus = isPullRegistered ? '1001' : '1000';
      isPullRegistered = true;
      return [200, { ResponseStatus }];
    }],
  '/pulltransactions/v1/query': [{ ShortCode: OURS, StartDate: TIME, EndDate: TIME, OffSetValue: /^\d+$/ }, pull],
};

function daraja({ url, method, headers }, body) {
  if (method === 'GET' && url === '/oauth/v1/generate?grant_type=client_credentials') {
    const app = ['sim', 'b2c'].find(name => headers.authorization === `Basic ${base64(`${name}-key:${name}-secret`)}`);
    return app ? [200, { access_token: issueToken(app), expires_in: '3599' }] : [400];
  }
  if (method !== 'POST' || !darajaRoutes[url]) return fault(404, '404.001.01', 'Resource not found');
  const app = tokens.get(headers.authorization), code = body.PartyA ?? body.ShortCode ?? body.ReceiverParty;
  if (app !== 'sim' && app !== 'b2c') return fault(404, '404.001.03', 'Invalid Access Token');
  if (code && (app === 'b2c') !== (code === B2C_CODE)) return fault(...REFUSALS.product);
  const [fields, serve] = darajaRoutes[url];
  const wrong = Object.keys(fields).find(name => !fields[name].test(String(body[name] ?? '')));
  return wrong ? fault(400, '400.002.02', `Bad Request - Invalid ${wrong}`) : serve(body);
}

// MTN MoMo
function settle(order, view, how) {
  const refunded = order.kind === 'refund' && paymentOf(orders.get(view.referenceIdToRefund)?.proof);
  const reason = how === 'decline' ? 'APPROVAL_REJECTED' : how === 'fail' ? 'NOT_ENOUGH_FUNDS'
    : how === 'error' ? 'INTERNAL_PROCESSING_ERROR'
    : order.kind === 'refund' && (!refunded || refunded.reversed) ? 'NOT_ALLOWED' : null;
  if (reason) return Object.assign(view, { status: 'FAILED', reason });
  order.proof = String(1_000_000_000 + ++serial);
  Object.assign(view, { status: 'SUCCESSFUL', financialTransactionId: order.proof });
  if (refunded) refunded.reversed = true;
  if (order.kind === 'requesttopay')
    payments.push({ id: order.proof, ref: view.payerMessage.split(' ').at(-1), amount: order.amount });
}

function takeOrder(kind, headers, body, currency) {
  const orderId = headers['x-reference-id'], callback = headers['x-callback-url'];
  const party = kind === 'transfer' ? body.payee : body.payer;
  const hasParty = kind === 'refund' ? UUID.test(body.referenceIdToRefund)
    : party?.partyIdType === 'MSISDN' && /^\d{8,15}$/.test(party.partyId);
  const hasNotes = [body.payerMessage, body.payeeNote].every(note => /^[\w .-]{1,160}$/.test(note ?? ''));
  if (!UUID.test(orderId) || !hasParty || !hasNotes || typeof body.amount !== 'string' || !(+body.amount > 0))
    return [400];
  if (body.currency !== currency) return [500, { code: 'INVALID_CURRENCY' }];
  if (callback !== undefined && !isLoopback(callback)) return [500, { code: 'INVALID_CALLBACK_URL_HOST' }];
  if (orders.has(orderId)) {
    orders.get(orderId).requests++;
    return [409, { code: 'RESOURCE_ALREADY_EXIST' }];
  }
  const isPayout = kind === 'transfer', isPrompt = kind === 'requesttopay';
  const how = isPayout ? mode.payout : isPrompt ? mode.prompt : 'ok', view = { ...body, status: 'PENDING' };
  if (how === 'lost') return [202];
  const order = { orderId, kind, isPayout, phone: party?.partyId, amount: +body.amount, requests: 1, view };
  orders.set(orderId, order);
  if (how !== 'ignored') later(async () => {
    if (how === 'timeout-then-ok') await call(callback, view, 'PUT');
    settle(order, view, how);
    if (how !== 'silent') await call(callback, view, isPrompt ? 'POST' : 'PUT');
  });
  return how === 'hang' ? HANG : [202];
}

function momo({ url, method, headers }, body, product) {
  if (headers['ocp-apim-subscription-key'] !== `${product}-key`) return [401, { statusCode: 401 }];
  if (method === 'POST' && url === `/${product}/token/`) {
    if (headers['content-length'] !== '0') return [headers['content-length'] ? 400 : 411];
    if (headers.authorization !== `Basic ${base64(`${product}-user:${product}-secret`)}`) return [401];
    return [200, { access_token: issueToken(product), token_type: 'access_token', expires_in: 3600 }];
  }
  const [, kind, id] = url.match(product === 'collection' ? /^\/\w+\/v1_0\/(requesttopay)(?:\/(.+))?$/
    : /^\/\w+\/v1_0\/(transfer|refund)(?:\/(.+))?$/) ?? [];
  const isBalance = method === 'GET' && url === `/${product}/v1_0/account/balance`;
  if (!isBalance && (!kind || method !== (id ? 'GET' : 'POST'))) return [404, { statusCode: 404 }];
  if (tokens.get(headers.authorization) !== product) return [401];
  const currency = { sandbox: 'EUR', mtnsim: 'KES' }[headers['x-target-environment']];
  if (!currency) return [500, { code: 'NOT_ALLOWED_TARGET_ENVIRONMENT' }];
  const balance = () => product === 'collection' ? sumOf(payments) : 1e6 - paidOut() * 1.01;
  if (isBalance) return [200, { availableBalance: balance().toFixed(2), currency }];
  if (!id) return takeOrder(kind, headers, body, currency);
  return orders.get(id)?.kind === kind ? [200, orders.get(id).view] : [404, { code: 'RESOURCE_NOT_FOUND' }];
}

// Control
async function pay({ ref = '', amount, msisdn = '', times = 1, delayMs, lose, hashed, at = kenyanTime(), id }) {
  const digits = String(msisdn).replace('+', '');
  const payer = hashed ? createHash('sha256').update(digits).digest('hex') : digits;
  const payment = { id: id ?? receipt(), ref, amount: +amount, msisdn: payer, at: String(at) };
  const code = (await call(validationUrl, confirmation(payment)))?.ResultCode ?? 0;
  if (String(code) !== '0') return [200, { accepted: false, id: payment.id, code }];
  if (!paymentOf(payment.id)) payments.push(payment);
  const confirm = async () => {
    for (let sent = 0; !lose && sent < times; sent++) await call(confirmationUrl, confirmation(payment));
  };
  if (delayMs) later(confirm, delayMs);
  else await confirm();
  return [200, { accepted: true, id: payment.id }];
}

const controls = {
  'POST /sim/pay': pay,
  'POST /sim/mode': body => [200, Object.assign(mode, body)],
  'POST /sim/finish': async () => {
    const begun = underWay;
    underWay = null;
    return [200, await begun !== null];
  },
  'POST /sim/expire': () => (tokens.clear(), [200, {}]),
  'POST /sim/revive': () => {
    for (const order of orders.values())
      if (order.isPayout && order.view?.status === 'FAILED') settle(order, order.view, 'ok');
    return [200, {}];
  },
  'POST /sim/reverse': ({ id }) => {
    const found = movedBy(id);
    return found ? [200, { reversed: found.reversed = true }] : [404, {}];
  },
  'GET /sim/state': () => [200, {
    payouts: [...orders.values()].filter(order => order.isPayout && order.proof)
      .map(({ orderId, phone, amount, proof, requests }) => ({ orderId, phone, amount, proof, requests })),
    payments: payments.map(({ id, ref, amount, reversed = false }) => ({ id, ref, amount, reversed })),
    confirmationUrl, validationUrl, callbacks, requests,
  }],
};

async function serve(request) {
  const text = Buffer.concat(await request.toArray()).toString(), body = text ? JSON.parse(text) : {};
  const control = controls[`${request.method} ${request.url}`], product = request.url.split('/')[1];
  if (control) return control(body);
  if (mode.down) return [503];
  if (request.method === 'POST') requests[request.url] = (requests[request.url] ?? 0) + 1;
  const [, no] = Object.entries(mode.refuse).find(([end]) => request.url.endsWith(end)) ?? [];
  if (no) return REFUSALS[no] ? fault(...REFUSALS[no]) : [500, { message: 'Refused.', code: no }];
  return ['collection', 'disbursement'].includes(product) ? momo(request, body, product) : daraja(request, body);
}

const server = http.createServer({ keepAliveTimeout: 60_000 }, async (request, response) => {
  const answer = await serve(request).catch(error => [400, { error: error.message }]);
  if (answer === CUT) response.destroy();
  else if (answer !== HANG)
    response.writeHead(answer[0], { 'content-type': 'application/json' }).end(JSON.stringify(answer[1]));
}).listen(+process.argv[2] || 0, '127.0.0.1', () =>
  console.log(`mobile money http://127.0.0.1:${server.address().port}`));
