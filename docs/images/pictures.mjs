// What each picture of the manual shows. `make` runs this in an empty folder.
import { Visitor, browser, save, saveRow, withGrowr } from './visitor.mjs'

const ADDRESS = /http:\/\/127\.0\.0\.1:\d+/
const PHONE = 360
const PASSWORD = 'nine goats under the tree'
const PIN = '739154'

// These are the steps of start.md, so change both together.
async function start () {
  const run = 'run --data trial --http 127.0.0.1:0'
  let admin
  await withGrowr(run, async printed => {
    admin = await Visitor.at(`${await printed(ADDRESS)}/setup`)
    await setUp(admin, await printed(/first operator: (\S+)\s/))
    await openProject(admin)
    const member = await addMember(admin)
    await lend(admin, member)
  })
  // The demo offers no wallets.
  await withGrowr(`${run} --bitcoin-network regtest`, async printed => {
    await admin.page.goto(await printed(ADDRESS))
    await admin.press('Money', 'Wallets', 'Connect a wallet')
    save('wallets', await admin.downTo('main'))
  })
}

async function setUp (admin, code) {
  save('start-setup', await admin.downTo('main', 640))
  await admin.page.setViewportSize({ width: admin.width, height: 700 })
  await admin.press(/We lend/)
  await admin.fill({
    'Setup code': code, 'Your name': 'Grace Atieno', 'E-mail address': 'grace@ahero.example',
    'New password': PASSWORD, 'The same again': PASSWORD,
    'Name of the organization': 'Ahero Growers', 'Legal name': 'Ahero Growers Ltd', Country: 'Kenya (KES)'
  })
  await admin.press('Create my account')
  await admin.setUpAuthenticator()
  save('start-checklist', await admin.downTo('main'))
}

async function join (visitor, contact, secret) {
  await visitor.fill({ 'Phone number or e-mail': contact, 'New PIN or password': secret, 'The same again': secret })
  await visitor.press('Create my account')
}

async function addMember (admin) {
  await admin.press('People', 'Invite somebody')
  await admin.fill({ Name: 'Halima Njeri', 'Phone number': '0712 345678' })
  await admin.press('Invite')
  const member = await Visitor.at(await admin.read('[role=status] .long'), PHONE)
  await join(member, '0712 345678', PIN)
  await admin.press('People', 'Halima Njeri', 'Enter identity and membership')
  await admin.fill({
    'Date of birth': '1990-04-02', 'How thoroughly it was checked': 'Standard', 'Not on a sanctions': 'Yes, on no list',
    'Member since': '2024-03-11', Standing: 'Good'
  })
  save('credentials', await admin.downTo('main'))
  await admin.press('Issue both')
  return member
}

async function openProject (admin) {
  await admin.press('Make your first project', /Small loan/)
  await admin.fill({
    Name: 'Dairy goats', 'Open for applications': true, 'Our own capital': '100000',
    'Reference of the transfer': 'CAPITAL-1'
  })
  await admin.page.locator('#preview table').waitFor()
  save('new-project', await admin.downTo('main'))
  await admin.press('Save the project')
}

async function lend (admin, member) {
  await member.press('Apply', 'See what it costs', /12,000, 3 months/)
  const cost = await member.downTo('text=Apply for KES')
  await member.fill({ 'The lender may check': true })
  await member.press(/Apply for/, 'Read and sign')
  const agreement = await member.downTo('main')
  await member.fill({ 'I have read the agreement': true, PIN })
  await member.press('Sign the agreement')
  await admin.press('Today', /loan is not paid out yet/, /Halima Njeri/)
  await admin.fill({ 'Reference of the bank': 'CASH-1' })
  await admin.press(/Pay out/)
  await member.press('Loan', 'Or confirm it here')
  await saveRow('start-borrower', cost, agreement, await member.downTo('main table'))
  await member.press(/in my hand/)

  await admin.page.reload()
  await admin.press('Take cash')
  await member.press('Loan')
  await admin.fill({ 'Code that the borrower says': await member.read('[data-code]') })
  await saveRow('cash-code', await admin.downTo('text=Another amount'), await member.downTo('text=Next payment'))
  await admin.press('Confirm', 'Print the receipt')
  save('receipt', await admin.downTo('main'))
}

async function signIn (address, name, width) {
  const visitor = await Visitor.at(`${address}/sign-in`, width)
  await visitor.press(name)
  return visitor
}

const office = () => withGrowr('demo --serve', async printed => {
  const address = await printed(ADDRESS)
  const admin = await signIn(address, /Grace/)
  const borrower = await signIn(address, /Halima/, PHONE)
  const fund = await signIn(address, /Lakeside/, 420)
  await fund.press('Discover', 'Sewing machines')
  await saveRow('overview',
    await fund.downTo('text=No due date missed'), await admin.downTo('main'), await borrower.downTo('main table'))
  await borrower.press('Your guarantees')
  await saveRow('guarantee', await borrower.downTo('main'))
  for (const [name, last, ...labels] of [
    ['inbox', 'main', /Inbox/],
    ['late-loan', 'text=Note a call or a visit', 'Check and decide'],
    ['people', 'tbody tr >> nth=9', 'People'],
    ['application', 'text=Decline this loan', 'Today', /Tabitha Oloo asks/],
    ['collection-sheet', 'main', 'Collection sheet'],
    ['group', 'main', 'Groups', 'Tumaini'],
    ['reverse', 'main', 'People', 'Halima Njeri', 'Halima Njeri', 'Reverse'],
    ['capital', 'main table', 'Projects', /Dairy goats/, 'Capital'],
    ['investors', 'main', 'Investors'],
    ['providers', '.card', 'Money', 'Mobile money', 'Connect a provider', 'Enter what the provider gave you']
  ]) {
    await admin.press(...labels)
    save(name, await admin.downTo(last))
  }
  await admin.page.goto(`${address}/office/month?month=2027-01`)
  save('month-end', await admin.downTo('text=Loans by days late'))
  await sendFiles(admin)
  await lookAround(address)
  await holdMeeting(await signIn(address, /Wanjiru/, PHONE))

  // The committee's page would also list these two, which need no votes.
  for (const small of [/Tabitha Oloo asks/, /Pendo Wekesa asks/]) await admin.press('Today', small, 'Approve')
  const voter = await signIn(address, /Miriam/)
  await voter.press('Credit committee')
  save('committee', await voter.downTo('text=Vote for KES'))

  const investor = await signIn(address, /Lakeside/)
  await investor.press('Portfolio')
  save('portfolio', await investor.downTo('text=Show the numbers'))
  await investor.press('Discover')
  save('discover', await investor.downTo('.cards .card'))
})

async function holdMeeting (agent) {
  await agent.press('Collection sheet')
  await agent.page.getByText('These sheets now open on this phone').waitFor()
  await agent.press('Tumaini')
  const empty = await agent.downTo('main')
  await agent.page.emulateMedia({ media: 'print' })
  const pad = padding => agent.page.evaluate(value => { document.body.style.padding = value }, padding)
  await pad('24px')
  await saveRow('sheet', empty, await agent.downTo('main', 680))
  await agent.page.emulateMedia({ media: null })
  await pad('')
  await agent.page.setViewportSize({ width: PHONE, height: 760 })
  for (const line of [0, 1, 3]) await agent.page.locator('[data-fill]').nth(line).click()
  await agent.page.getByText('Saved only on this phone. Send the sheet').waitFor()
  const typed = await agent.downTo('main')
  await agent.page.goto(new URL('/office/sheets/', agent.page.url()).href)
  await agent.page.locator('[data-state=typed]:visible').waitFor()
  await saveRow('offline', await agent.downTo('main'), typed)
}

async function lookAround (address) {
  const guest = await Visitor.at(address, PHONE)
  const front = await guest.downTo('.roles .card')
  await guest.press('Invest')
  const projects = await guest.downTo('.cards .card')
  await guest.press('Borrow')
  await saveRow('front', front, await guest.downTo('.cards .card'), projects)
  save('borrow', await guest.downTo('main', 1120))
}

async function sendFiles (admin) {
  await admin.press('People', 'Import')
  await admin.fill({
    File: ['Member no,Name,Mobile,Joined', 'M-101,Mary Akoth,0712 345601,14/03/2021',
      'M-102,John Barasa,0712 345602,22/07/2022', 'M-103,Ruth Chebet,0712 34,30/01/2023']
  })
  await admin.press('Check the file')
  save('import', await admin.downTo('main'))
  await admin.press('Money', 'Reconcile a statement')
  await admin.fill({
    Statement: ['Date,Reference,Details,Amount', '2027-02-04,FT27035K81,Transfer from Halima Njeri,1765.00']
  })
  await admin.press('Send the file')
  await admin.fill({ 'Whose repayment': 'Halima Njeri' })
  save('reconcile', await admin.downTo('text=Settle these'))
}

const network = () => withGrowr('demo --network --serve', async printed => {
  const investor = await signIn(await printed(/Heron Fund\W+fund\W+(http:\/\/[\d.:]+)/), /Ines/)
  const card = project => investor.page.locator('.card', { hasText: project }).screenshot()
  await investor.page.setViewportSize({ width: 420, height: 800 })
  await saveRow('marketplace',
    await card('Sewing machines'), await card('Nets and cool boxes'), await card('Stock for market stalls'))
  await investor.page.setViewportSize({ width: investor.width, height: 700 })
  await investor.press('Investments', /Dairy goats/)
  save('remote-investment', await investor.downTo('text=Enter a value of your own'))
})

const sets = { start, demo: () => network().then(office) }
try {
  for (const name of process.argv.length > 2 ? process.argv.slice(2) : Object.keys(sets)) await sets[name]()
} finally {
  await browser.close()
}
