workflows:
  - id: review
    title: Assign a case to a person
    defaults: {timeout: 5s, retry: 2}
    tasks:
      - id: profile
        task: http.get
        params: {url: "${raw(message.bank.url)}/accounts/${input.subject}"}
      - id: case
        task: http.post
        after: [profile]
        params:
          url: "${raw(message.bank.url)}/cases"
          body: {reason: {ref: input.reason}, user: {ref: input.subject}, tier: {ref: profile.result.body.tier}}
    output: {case: {ref: case.result.body.case}}
