// A collection sheet is an ordinary form. This keeps its page and each typed amount on the phone, and sends the amounts
// until the node has them. Pages have names, so growr.js and offline.js delete them. Amounts have none, and stay.
const DAY = 86400000, PAGE_DAYS = 14, SENT_DAYS = 30, ANSWER_MS = 30000, RETRY_MS = 60000
const person = document.body.dataset.person
const addressOf = (id = '') => new URL(`office/sheets/${id}`, document.baseURI).href
const one = (selector, within = document) => within.querySelector(selector)
const all = (selector, within = document) => [...within.querySelectorAll(selector)]
const parsed = (text) => new DOMParser().parseFromString(text, 'text/html')
const sheet = one('[data-sheet]'), here = sheet && sheet.dataset.sheet, form = one('[data-name=sheet]')
const boxes = form ? all('input:not([type=hidden])', form) : []

// Amounts. A record is typed, waiting, refused or sent. Unlike localStorage, a strict transaction outlives a crash.

let database

async function transact (mode, work) {
  database = database || new Promise((resolve, reject) => {
    const open = indexedDB.open('sheets')
    open.onupgradeneeded = () => open.result.createObjectStore('amounts', { keyPath: ['person', 'id'] })
    open.onsuccess = () => resolve(open.result)
    open.onerror = () => reject(open.error)
  })
  const turn = (await database).transaction('amounts', mode, { durability: 'strict' })
  const asked = work(turn.objectStore('amounts'))
  return new Promise((resolve, reject) => {
    turn.oncomplete = () => resolve(asked.result)
    turn.onabort = () => reject(turn.error)
  })
}

const everyRecord = () => transact('readonly', (store) => store.getAll())
const ownRecords = async () => (await everyRecord()).filter((record) => record.person === person)
const recordOf = (id) => transact('readonly', (store) => store.get([person, id]))
const areSame = (some, others) =>
  Object.keys({ ...some, ...others }).every((name) => (some[name] || '') === (others[name] || ''))

// All tabs show the one record of a sheet.
const tabs = window.BroadcastChannel && new BroadcastChannel('sheets')

async function write (work) {
  await transact('readwrite', work)
  if (tabs) tabs.postMessage('')
}

const forget = (record) => write((store) => store.delete([record.person, record.id]))

function change (id, changed) {
  return write((store) => {
    const found = store.get([person, id])
    found.onsuccess = () => {
      const before = found.result || { person, id, day: sheet && sheet.dataset.day, amounts: {} }
      const changes = changed(before)
      if (changes) store.put({ ...before, ...changes, at: Date.now() })
    }
    return found
  })
}

// The checks of SheetRules that need no loan. Amounts are read as by SentForm, and a test compares the two.

const digits = form && Number(sheet.dataset.digits)
const WHOLE = /^(\d+|[1-9]\d{0,2}([ ',.])\d{3}(\2\d{3})*|[1-9]\d?([ ',.])(\d\d\4)+\d{3})$/
const OUTER_WORD = /^[A-Za-z]+[./]|^[^\d\s.,/]+|(F )?[^\d\s.,/]+\.?$/g

function withoutCurrency (text) {
  const isName = (word) => sheet.dataset.currencyNames.split(' ').includes(word.toUpperCase().replace(/[ .]/g, ''))
  return text.replace(OUTER_WORD, (word) => isName(word) ? '' : word).trim().replace(/\s*\/[=-]$/, '')
}

// Null if this sign cannot begin the decimals, and NaN if there are too many of them.
function readWith (sign, text) {
  const [whole, decimals = '', ...more] = text.split(sign)
  if (more.length > 0 || !WHOLE.test(whole) || !/^\d*$/.test(decimals) || text.endsWith(sign)) return null
  const units = Number(whole.replace(/\D/g, '') + decimals.padEnd(digits, '0'))
  return decimals.length <= digits && Number.isSafeInteger(units) ? units : NaN
}

// NaN unless the text has exactly one meaning.
function minorUnitsOf (typed) {
  if (!typed.trim()) return 0
  const plain = typed.trim()
    .replace(/[\u00a0\u202f]/g, ' ').replace(/\u066b/g, '.').replace(/[\u066c\u2019]/g, "'")
    .replace(/[\u0660-\u0669\u06f0-\u06f9\uff10-\uff19]/g, (digit) => digit.charCodeAt(0) % 16)
    .replace(/[\u0966-\u096f\u09e6-\u09ef]/g, (digit) => digit.charCodeAt(0) % 16 - 6)
  const text = withoutCurrency(plain)
  const byPoint = readWith('.', text)
  const byComma = readWith(',', text)
  if (byPoint === null) return byComma === null ? NaN : byComma
  return text.includes(',') && byComma ? NaN : byPoint
}

// Shows the sum and what is wrong with it. It returns the first box that the node would refuse.
function checkAmounts () {
  const total = form.elements.total
  const unread = boxes.filter((box) => Number.isNaN(minorUnitsOf(box.value)))
  const sum = boxes.filter((box) => box !== total).reduce((units, box) => units + (minorUnitsOf(box.value) || 0), 0)
  const excess = total.value.trim() ? minorUnitsOf(total.value) - sum : null
  const wrong = unread.length > 0 ? unread : excess ? [total] : []
  const verdict = unread.length > 0 ? 'unread' : excess < 0 ? 'short' : excess > 0 ? 'over' : excess === 0 && 'equal'
  for (const box of boxes) {
    if (wrong.includes(box)) box.setAttribute('aria-invalid', 'true')
    else box.removeAttribute('aria-invalid')
  }
  one('[data-sum]').hidden = sum === 0
  one('[data-sum] b').textContent = formatted(sum)
  for (const text of all('[data-check]')) text.hidden = text.dataset.check !== verdict
  for (const figure of all('[data-check] b')) figure.textContent = formatted(Math.abs(excess))
  return wrong[0] || (excess === null && total)
}

const formatted = (units) => (units / 10 ** digits)
  .toLocaleString(document.documentElement.lang, { minimumFractionDigits: units % 10 ** digits ? digits : 0 })

// Pages

const canKeepPages = Boolean(window.caches && navigator.serviceWorker)
// Opened once, so that a page which arrives during signing out goes into a cache that is already deleted.
const pages = canKeepPages && caches.open(`sheets/${person}`)

// Null unless the node itself has answered in time. A carrier's page also has the status 200.
async function load (address, request) {
  const loaded = fetch(address, { credentials: 'same-origin', ...request }).then(async (answer) => {
    const text = await answer.text(), page = parsed(text)
    return answer.status < 500 && one('#main', page) ? { answer, text, page } : null
  })
  return Promise.race([loaded.catch(() => null), new Promise((resolve) => setTimeout(resolve, ANSWER_MS, null))])
}

const isOwn = (page) => page.body.dataset.person === person

async function put (address, body, answer) {
  const headers = { 'Kept-Until': Date.now() + PAGE_DAYS * DAY }
  for (const name of ['Content-Type', 'Content-Security-Policy']) headers[name] = answer.headers.get(name)
  await (await pages).put(address, new Response(body, { headers }))
}

// The files come first, so that a page which is kept is whole.
async function keep (address) {
  const loaded = await load(address)
  if (!loaded || !isOwn(loaded.page)) return
  if (address !== addressOf() && one('[data-sheet]:not([data-status=Open])', loaded.page)) return drop(address)
  if (!loaded.answer.ok) return
  for (const link of all('link, script', loaded.page)) {
    const file = new URL(link.getAttribute('href') || link.getAttribute('src'), document.baseURI).href
    const answer = await fetch(file)
    if (!answer.ok) throw new Error(`${file} has the status ${answer.status}.`)
    await put(file, await answer.blob(), answer)
  }
  await put(address, loaded.text, loaded.answer)
}

async function drop (address) {
  if (canKeepPages) await (await pages).delete(address)
}

async function keptIds () {
  const kept = canKeepPages ? await (await pages).keys() : []
  return kept.filter(({ url }) => url.startsWith(addressOf())).map(({ url }) => url.slice(addressOf().length))
    .filter(Boolean)
}

async function keepAll (ids) {
  if (!canKeepPages || ids.length === 0) return
  await navigator.serviceWorker.register('offline.js')
  await navigator.serviceWorker.ready
  for (const id of ['', ...ids]) await keep(addressOf(id))
}

// Sending

const troubles = new Map()
let sending = Promise.resolve()

function sendWaiting () {
  const sendAll = async () => {
    for (const record of await ownRecords()) if (record.state === 'waiting') await send(record)
    await show()
  }
  return (sending = sending.then(sendAll).catch(fail))
}

// The node takes the same amounts twice as once, so a lost answer needs only another try.
async function send ({ id, amounts }) {
  troubles.set(id, 'sending')
  await show()
  // The token of the kept page may be of an earlier session.
  const fresh = await load(addressOf(id))
  if (!fresh || !isOwn(fresh.page)) return void troubles.set(id, fresh && fresh.answer.ok ? 'out' : 'waiting')
  const isCurrent = (record) => record && record.state === 'waiting' && areSame(record.amounts, amounts)
  if (!isCurrent(await recordOf(id))) return void troubles.delete(id)
  const body = new URLSearchParams({ ...amounts, form: 'sheet', token: one('[name=token]', fresh.page).value })
  const sent = await load(addressOf(id), { method: 'POST', body })
  troubles.delete(id)
  const named = sent && one(`[data-sheet="${id}"]`, sent.page)
  if (!named) return
  if (one('#problem', sent.page)) {
    await change(id, (now) => isCurrent(now) && { state: 'refused' })
    if (!named.hasAttribute('data-moved')) return void (id === here && showRefusal(sent.page))
    // Sending again can never work. The page names the new day, and shows the amounts that this phone has.
    await drop(addressOf(id))
    if (id === here) reload()
  } else if (named.dataset.status !== 'Open') {
    await drop(addressOf(id))
    // What was typed while the sheet was on its way stays unsent.
    await change(id, (now) => areSame(now.amounts, amounts) && { state: 'sent' })
    if (id === here) reload()
  }
}

// What the person sees. The texts are in the page, in their language.

function say (state, within) {
  for (const text of all('[data-state]', within)) text.hidden = text.dataset.state !== state
}

function fail (fault) {
  const status = one('[data-keeping]')
  if (status) say('broken', status)
  console.error(fault)
}

function showRefusal (page) {
  all('#problem').forEach((old) => old.remove())
  const problem = one('#problem', page)
  sheet.before(problem)
  problem.scrollIntoView({ block: 'center' })
}

let isReloading = false

function reload () {
  if (!isReloading) location.reload()
  isReloading = true
}

function showAmounts ({ amounts = {}, state } = {}) {
  for (const note of all('[data-typed]')) {
    one('b', note).textContent = amounts[note.dataset.typed] || ''
    note.hidden = state === 'sent' || !amounts[note.dataset.typed]
  }
  if (!form) return
  shown = { ...amounts }
  // Setting the same value would move the cursor.
  for (const box of boxes) if (box.value !== (shown[box.name] || '')) box.value = shown[box.name] || ''
  checkAmounts()
  if (state !== 'sent') isRestored = false
  else if (!isRestored) reload()
}

async function showList (list, records, kept) {
  const rows = []
  for (const id of new Set([...records.map((record) => record.id), ...kept])) {
    const row = one('template', list).content.cloneNode(true), record = records.find((own) => own.id === id)
    const page = kept.includes(id) && parsed(await (await (await pages).match(addressOf(id))).text())
    one('a', row).href = addressOf(id)
    if (page) one('a', row).textContent = one('h1 span', page).textContent
    one('small', row).textContent = page ? one('[data-sheet]', page).dataset.day : record.day
    say(record ? record.state : 'ready', row)
    rows.push(row)
  }
  one('ul', list).textContent = ''
  one('ul', list).append(...rows)
  one('.empty', list).hidden = rows.length > 0
}

function stateHere (record, kept) {
  if (isUnsaved) return 'broken'
  if (objection) return objection
  if (!record) return kept.includes(here) ? 'ready' : null
  if (record.state === 'waiting') return troubles.get(here) || 'waiting'
  if (record.state === 'sent') return form && isRestored ? 'lost' : null
  return form ? record.state : 'other'
}

async function show () {
  const kept = await keptIds()
  const editsBefore = edits
  const records = await ownRecords()
  // After signing out the page is empty, and a newer edit shows itself.
  if (!isOwn(document) || edits !== editsBefore) return
  hasUnsent = records.some(({ state, amounts }) => state !== 'sent' && !areSame(amounts, {}))
  if (!isUnsaved) showAmounts(records.find(({ id }) => id === here))
  const [list, status, round] = [one('[data-kept]'), one('[data-keeping]'), idsOfRound()]
  one('[data-unsent]').hidden = Boolean(list) || !records.some(({ id, state }) => id !== here && state !== 'sent')
  if (list) await showList(list, records, kept)
  if (sheet) say(stateHere(records.find(({ id }) => id === here), kept), status)
  else if (round.length > 0) say(round.every((id) => kept.includes(id)) ? 'ready' : 'missing', status)
}

// Only an agent's own round has a place to say that its sheets are kept.
function idsOfRound () {
  return one('[data-keeping]') ? all('[data-sheets] a').map((link) => link.href.split('/').pop()) : []
}

// The start

// An open sheet that this phone has sent before: the node was restored from a backup.
let isRestored = false
let hasUnsent = false
// True once the phone has failed to store an amount. The boxes then have the only copy.
let isUnsaved = false
// The stored amounts as this tab knows them, and how often they were edited here.
let shown = {}
let edits = 0
// The state that says why the last edit or sending was not taken.
let objection = null

// A tab that was asleep may have missed a change. It then shows that change instead of overwriting it.
function objectToUnseen () {
  objection = 'changed'
  document.activeElement.blur()
}

function saveBox ({ name, value }) {
  const seen = shown[name] || ''
  shown[name] = value
  edits++
  objection = null
  hasUnsent = true
  checkAmounts()
  return change(here, ({ amounts }) => [seen, value].includes(amounts[name] || '')
    ? { amounts: { ...amounts, [name]: value }, state: 'typed' }
    : objectToUnseen()
  ).catch((fault) => {
    isUnsaved = true
    fail(fault)
  })
}

function submit (event) {
  event.preventDefault()
  const wrong = checkAmounts()
  if (wrong) return wrong.focus()
  if (isUnsaved) return form.submit()
  objection = Date.now() < Number(sheet.dataset.begins) ? 'early' : null
  if (objection) return refresh()
  const seen = { ...shown }
  change(here, ({ amounts }) => areSame(amounts, seen) ? { state: 'waiting' } : objectToUnseen())
    .then(sendWaiting, () => form.submit())
}

const refresh = () => show().catch(fail)

function warnOfUnsent (event) {
  if (/\/sign-out$/.test(event.target.action) && hasUnsent && !confirm(one('[data-unsent]').dataset.unsent))
    event.preventDefault()
}

function followForm () {
  // On a slow network, people type before this script has come.
  boxes.filter((box) => box.value).forEach(saveBox)
  form.addEventListener('input', ({ target }) => saveBox(target).then(refresh))
  form.addEventListener('submit', submit)
  // Without this, a browser that needs space may delete the amounts.
  if (navigator.storage && navigator.storage.persist)
    form.addEventListener('input', () => navigator.storage.persist(), { once: true })
}

async function start () {
  document.addEventListener('submit', warnOfUnsent, { capture: true })
  if (form) followForm()
  for (const record of await everyRecord())
    if (record.state === 'sent' && Date.now() > record.at + SENT_DAYS * DAY) await forget(record)
  const record = (await ownRecords()).find(({ id }) => id === here)
  isRestored = Boolean(record) && record.state === 'sent'
  if (sheet) one('[data-forget]').addEventListener('click', () => forget({ person, id: here }).then(show).catch(fail))
  if (sheet && !form) await drop(addressOf(here))
  await show()
  if (tabs) tabs.onmessage = refresh
  document.addEventListener('visibilitychange', refresh)
  addEventListener('online', sendWaiting)
  setInterval(sendWaiting, RETRY_MS)
  await sendWaiting()
  const round = idsOfRound(), isCopy = Boolean(one('.offline:not([hidden])'))
  const wanted = isCopy ? [] : form ? [here] : round.length > 0 ? [...new Set([...round, ...await keptIds()])] : []
  // A page that could not be kept is not called ready.
  await keepAll(wanted).catch(console.error)
  await show()
}

start().catch(fail)
