workflows:
  - id: notify
    title: Send a message to a channel
    tasks:
      - id: post
        task: notify.webhook
        timeout: 5s
        params: {url: "${raw(message.bank.url)}/hooks/${input.channel}", text: {ref: input.text}}
    output: {channel: {ref: input.channel}}
