// Asks the node this page came from. Subscriptions come as server-sent events, one connection each.
(() => {
  const post = (parameters, accept, headers, signal) => fetch('graphql', {
    method: 'POST',
    signal,
    credentials: 'same-origin',
    headers: { ...given(headers), 'Content-Type': 'application/json', Accept: accept, 'X-Growr-Browser': '1' },
    body: JSON.stringify(parameters)
  })

  // A token that was not typed in yet is none.
  const given = (headers) => Object.fromEntries(Object.entries(headers ?? {}).filter(([name, value]) => name.toLowerCase() !== 'authorization' || !/^Bearer\s*$/i.test(value)))

  const isSubscription = ({ operationName }, document) => document?.definitions.some((one) =>
    one.kind === 'OperationDefinition' && one.operation === 'subscription' && (!operationName || one.name?.value === operationName))

  const events = async function * (parameters, headers) {
    const leaving = new AbortController()
    try {
      const answer = await post(parameters, 'text/event-stream', headers, leaving.signal)
      if (!answer.ok) return yield answer.json()
      const reader = answer.body.pipeThrough(new TextDecoderStream()).getReader()
      for (let text = ''; ;) {
        const { value, done } = await reader.read()
        if (done) return
        text += value
        for (let end; (end = text.indexOf('\n\n')) >= 0; text = text.slice(end + 2)) {
          const lines = text.slice(0, end).split('\n')
          if (lines.includes('event: complete')) return
          const data = lines.find((line) => line.startsWith('data: '))
          if (data && lines.includes('event: next')) yield JSON.parse(data.slice(6))
        }
      }
    } finally {
      leaving.abort()
    }
  }

  const fetcher = async (parameters, { headers, documentAST } = {}) => isSubscription(parameters, documentAST)
    ? events(parameters, headers)
    : (await post(parameters, 'application/json', headers)).json()

  ReactDOM.createRoot(document.getElementById('graphiql')).render(React.createElement(GraphiQL, {
    fetcher,
    defaultEditorToolsVisibility: 'headers',
    defaultHeaders: '{ "Authorization": "Bearer " }',
    shouldPersistHeaders: false,
    defaultQuery: '{ me { id } }\n'
  }))
})()
