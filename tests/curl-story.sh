#!/usr/bin/env bash
# A loan from the first sign-in to the last repayment, with curl alone, on a node nobody uses yet:
#   tests/curl-story.sh http://127.0.0.1:8080/graphql SETUP_CODE
# TIME_ZONE names the organization's zone, if it is not Africa/Nairobi.
# Prints every request's name and its answer; ends with an error as soon as an answer is not the one expected.
set -euo pipefail
endpoint=$1 setup=$2 token='' answer=''

# ask NAME QUERY VARIABLES: sends a document, which must succeed.
ask() {
  send "$2" "$3"
  printf '%s\n  %s\n' "$1" "$(cut -c1-600 <<<"$answer")"
  if [[ $answer == *'"errors"'* ]]; then printf 'unexpected: %s\n' "$answer" >&2; exit 1; fi
}

# declined NAME QUERY VARIABLES CODE: sends a document, which must be refused with this code.
declined() {
  send "$2" "$3"
  printf '%s\n  %s\n' "$1" "$answer"
  if [[ $answer != *"\"code\":\"$4\""* ]]; then printf 'not refused with %s\n' "$4" >&2; exit 1; fi
}

# The token comes by standard input, so that no list of processes shows it.
send() {
  answer=$(curl --silent --show-error --max-time 60 --config - --header 'Content-Type: application/json' --data "{\"query\":\"$1\",\"variables\":$2}" "$endpoint" \
    <<<"${token:+header = \"Authorization: Bearer $token\"}")
}

# value NAME: the first text of this name in the last answer.
value() { grep -o "\"$1\":\"[^\"]*\"" <<<"$answer" | head -n 1 | cut -d '"' -f 4; }

kes() { printf '{"amount":"%s","currency":"KES"}' "$1"; }

tokens='accessToken user { id }'

# totp SECRET: what an authenticator shows now (RFC 6238).
totp() {
  local key mac at
  key=$(base32 --decode <<<"$1" | od -An -v -tx1 | tr -d ' \n')
  mac=$(printf '%b' "$(printf '%016x' $(($(date +%s) / 30)) | sed 's/../\\x&/g')" | openssl dgst -sha1 -mac HMAC -macopt "hexkey:$key" | sed 's/.* //')
  at=$((16#${mac:39:1} * 2))
  printf '%06d' $(((16#${mac:at:8} & 0x7fffffff) % 1000000))
}

# second_factor: sets an authenticator up, as operators and admins must; its session takes over.
second_factor() {
  ask 'A second factor' 'mutation { beginSecondFactor(commandId: \"begin\") { secret } }' '{}' >/dev/null
  ask 'is shown to work' "mutation(\$code: String!) { confirmSecondFactor(commandId: \\\"confirm\\\", code: \$code) { signedIn { $tokens } } }" "{\"code\":\"$(totp "$(value secret)")\"}" >/dev/null
  token=$(value accessToken)
}

ask 'The operator comes in with the setup code' \
  "mutation(\$code: String!) { registerOperator(commandId: \\\"operator\\\", setupCode: \$code, name: \\\"Olive\\\", email: \\\"olive@node.example\\\", password: \\\"nine goats under the tree\\\") { $tokens } }" "{\"code\":\"$setup\"}" >/dev/null
token=$(value accessToken)
second_factor
operator=$token
# A node that other machines can use lends only with a recovery key. A script that includes this one can make it here.
if declare -F keep_recovery_key >/dev/null; then keep_recovery_key; fi
ask 'The operator makes an organization, whose only admin decides alone' \
  'mutation($o: NewOrganizationInput!) { createOrganization(commandId: \"org\", organization: $o) { id name } }' \
  '{"o":{"name":"Ahero Growers","legalName":"Ahero Growers Cooperative","kind":"COOPERATIVE","country":"KE","timeZone":"'"${TIME_ZONE:-Africa/Nairobi}"'","currency":"KES","approvalPolicy":"SOLE"}}'
organization=$(value id)
invite='mutation($id: ID!, $m: NewMemberInput!) { addMember(commandId: $id, member: $m) { otp user { id } } }'
ask 'The operator invites its admin' "$invite" "{\"id\":\"admin\",\"m\":{\"type\":\"ORIGINATOR_ADMIN\",\"organizationId\":\"$organization\",\"name\":\"Amina\",\"email\":\"amina@ahero.example\"}}" >/dev/null
token='' code=$(value otp)
ask 'The admin registers' "mutation(\$otp: String!) { registerOriginator(commandId: \\\"admin\\\", email: \\\"amina@ahero.example\\\", otp: \$otp, password: \\\"seven boats on the lake\\\") { $tokens } }" "{\"otp\":\"$code\"}" >/dev/null
token=$(value accessToken)
second_factor
admin=$token

token=$admin
ask 'The admin invites an agent' "$invite" '{"id":"agent","m":{"type":"ORIGINATOR_AGENT","name":"Barasa","phone":"+254711000001"}}' >/dev/null
agent_code=$(value otp) agent_id=$(value id)
ask 'The admin invites a borrower' "$invite" '{"id":"borrower","m":{"type":"BORROWER","name":"Chebet","phone":"+254711000002"}}' >/dev/null
borrower_code=$(value otp) borrower_id=$(value id)
ask 'The admin gives the borrower to the agent' 'mutation($borrower: ID!, $agent: ID!) { assignBorrower(commandId: \"visits\", borrowerId: $borrower, agentId: $agent) { id } }' "{\"borrower\":\"$borrower_id\",\"agent\":\"$agent_id\"}" >/dev/null
token=''
ask 'The agent registers' "mutation(\$otp: String!) { registerOriginator(commandId: \\\"agent\\\", phone: \\\"+254711000001\\\", otp: \$otp, pin: \\\"5938\\\") { $tokens } }" "{\"otp\":\"$agent_code\"}" >/dev/null
agent=$(value accessToken)
ask 'The borrower registers' "mutation(\$otp: String!) { registerBorrower(commandId: \\\"borrower\\\", phone: \\\"+254711000002\\\", otp: \$otp, pin: \\\"4829\\\") { $tokens } }" "{\"otp\":\"$borrower_code\"}" >/dev/null
ask 'The borrower signs in' "mutation { loginByPhone(commandId: \\\"login\\\", phone: \\\"+254711000002\\\", pin: \\\"4829\\\") { $tokens } }" '{}' >/dev/null
borrower=$(value accessToken)
echo 'An operator, an admin, an agent and a borrower are signed in'

token=$admin
criteria='{\"version\":1,\"credentials\":[{\"id\":\"mem\",\"categories\":[\"community-membership\"]}],\"rule\":{\"==\":[{\"var\":\"mem.standing\"},\"GOOD\"]},\"declineTexts\":{\"FALSE:/\":\"membership is not in good standing: see the cooperative\"}}'
ask 'The admin creates a project' 'mutation($o: ProjectOfferInput!) { createProject(commandId: \"project\", offer: $o) { key status } }' \
  "{\"o\":{\"name\":\"Dairy goats\",\"isPublic\":true,\"startDate\":\"2020-01-01\",\"endDate\":\"2099-12-31\",\"amount\":$(kes 500000),\"eligibilityCriteria\":\"$criteria\",\"loanMinDuration\":3,\"loanMaxDuration\":12,\"loanMinAmount\":$(kes 5000),\"loanMaxAmount\":$(kes 50000),\"approvalMode\":\"MANUAL\",\"loanTerms\":{\"type\":\"DECLINING\",\"interestRate\":\"18\"}}}"
project=$(value key)
ask 'The admin adds a way to capital' 'mutation($key: ID!, $s: FundingSourceInput!) { addProjectFunding(commandId: \"source\", key: $key, source: $s) { key } }' \
  "{\"key\":\"$project\",\"s\":{\"id\":\"own\",\"type\":\"BANK\",\"networkName\":\"BANK\",\"tokenName\":\"KES\",\"tranche\":\"JUNIOR\",\"fundingMinAmount\":$(kes 1000),\"fundingMaxAmount\":$(kes 500000)}}"
ask 'The admin activates the project' 'mutation($key: ID!) { activateProject(commandId: \"activate\", key: $key) { status } }' "{\"key\":\"$project\"}"
ask 'Money comes in by bank' 'mutation($key: ID!, $f: IncomingFundingInput!) { fund(commandId: \"fund\", projectKey: $key, funding: $f) { status receipt } }' \
  "{\"key\":\"$project\",\"f\":{\"sourceId\":\"own\",\"amount\":$(kes 100000),\"proof\":\"RF18 AHERO 1\",\"valueDate\":\"2026-01-12\"}}"

# credential STANDING: the cooperative vouches for its member.
credential() {
  token=$admin
  ask "The cooperative issues a credential: $1" 'mutation($id: ID!, $c: NewCredentialInput!) { issueVC(commandId: $id, credential: $c) { id category state } }' \
    "{\"id\":\"membership-$1\",\"c\":{\"category\":\"community-membership\",\"borrowerId\":\"$borrower_id\",\"claims\":{\"organization_did\":\"did:web:ahero.example\",\"role\":\"MEMBER\",\"member_since\":\"2021-05-20\",\"standing\":\"$1\"}}}"
}

# application NAME AMOUNT: what the borrower's record shows for a new request, as variables of applyForLoan.
application() {
  token=$borrower
  ask 'The borrower asks what must be shown' 'mutation($id: ID!, $key: ID!) { createPresentationRequest(commandId: $id, projectKey: $key) { id dcqlQuery } }' "{\"id\":\"request-$1\",\"key\":\"$project\"}"
  local request; request=$(value id)
  ask 'The borrower shows it' 'mutation($id: ID!, $request: ID!) { createVCPresentation(commandId: $id, requestId: $request) { presentations { credentialId text } } }' "{\"id\":\"show-$1\",\"request\":\"$request\"}" >/dev/null
  variables="{\"id\":\"apply-$1\",\"a\":{\"projectKey\":\"$project\",\"amount\":$(kes "$2"),\"duration\":6,\"requestId\":\"$request\",\"presentations\":[{\"credentialId\":\"$(value credentialId)\",\"text\":\"$(value text)\"}]}}"
}

apply='mutation($id: ID!, $a: LoanFormInput!) { applyForLoan(commandId: $id, application: $a) { key status contractAmount { amount } } }'
credential PROBATION
application first 60000
declined 'The borrower applies and is declined, with every reason' "$apply" "$variables" NOT_ELIGIBLE
ask 'The borrower looks at her record' '{ listVC { id category } }' '{}'
ask 'and takes the old credential out' 'mutation($id: ID!) { deleteVC(commandId: \"delete\", id: $id) { did } }' "{\"id\":\"$(value id)\"}"
credential GOOD
application second 20000
ask 'The borrower applies again' "$apply" "$variables"
loan=$(value key)

token=$admin
ask 'The admin approves' 'mutation($key: ID!) { approveLoan(commandId: \"approve\", key: $key) { status } }' "{\"key\":\"$loan\"}"
token=$borrower
ask 'The borrower reads the agreement' 'query($key: ID!) { loanAgreement(key: $key) { title mediaType hash } }' "{\"key\":\"$loan\"}"
ask 'The borrower signs it' 'mutation($key: ID!, $hash: String!) { signLoan(commandId: \"sign\", key: $key, contractHash: $hash, pin: \"4829\") { signature { method contractHash } } }' "{\"key\":\"$loan\",\"hash\":\"$(value hash)\"}"
token=$admin
ask 'The admin pays the loan out' 'mutation($key: ID!) { addDisbursement(commandId: \"pay-out\", loanKey: $key) { key status facts { amount { amount currency } rail } } }' "{\"key\":\"$loan\"}"
payment=$(value key) codes='{ myCodes { code purpose amount { amount } } }' token=$borrower
ask 'The borrower has the code' "$codes" '{}' >/dev/null
code=$(value code) token=$agent
ask 'The agent hands the money over and enters the code the borrower says' 'mutation($key: ID!, $code: String!) { confirmDisbursement(commandId: \"paid-out\", key: $key, code: $code) { status } }' "{\"key\":\"$payment\",\"code\":\"$code\"}"

repaid='mutation($key: ID!, $code: String!, $id: ID!) { confirmRepayment(commandId: $id, key: $key, code: $code) { status outstandingAfter { amount } } }'
# repay NAME AMOUNT: cash to the agent, against the borrower's code.
repay() {
  token=$agent
  ask "The agent takes $2 in cash" 'mutation($id: ID!, $key: ID!, $amount: MoneyInput!) { requestPaymentCode(commandId: $id, loanKey: $key, amount: $amount) { key status } }' "{\"id\":\"cash-$1\",\"key\":\"$loan\",\"amount\":$(kes "$2")}"
  local cash; cash=$(value key)
  token=$borrower
  ask 'The borrower has the code' "$codes" '{}' >/dev/null
  token=$agent
  ask 'The agent has the money and enters the code the borrower says' "$repaid" "{\"id\":\"confirm-$1\",\"key\":\"$cash\",\"code\":\"$(value code)\"}"
}
repay one 3500
token=$borrower
ask 'The borrower asks what is left' 'query($key: ID!) { getPayoff(key: $key) { amount { amount } } }' "{\"key\":\"$loan\"}"
repay rest "$(value amount)"
ask 'The borrower reads the loan' 'query($key: ID!) { loan(key: $key) { status repaidAmount { amount } outstandingAmount { amount } } getStatement(key: $key) { edges { node { type } } } }' "{\"key\":\"$loan\"}"
if [[ $answer != *'"status":"REPAID"'* ]]; then echo 'The loan is not repaid.' >&2; exit 1; fi
echo 'The loan is repaid.'
