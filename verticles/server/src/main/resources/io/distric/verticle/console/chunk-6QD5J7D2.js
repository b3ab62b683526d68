import{D as n}from"./chunk-44PEWIV4.js";var o={rule:{title:"Rules",template:`rule large_payment {
  when amount > 1000
  emit "large_payment" { amount: amount }
}
`},workflow:{title:"Workflows",template:`workflow review {
  input { payment: string }
  steps {
    task note: core.echo { text: input.payment }
  }
}
`},decision:{title:"Decision tables",template:`decision fee {
  when { amount: decimal }
  then { points: int }
  hit first
  row < 100 => 0
  row any => 20
}
`},model:{title:"Models",template:`model fraud from "fraud.json" {
  amount: amount,
}
`},window:{title:"Windows",template:`window per_card { key card  over 1h }
`},table:{title:"Tables",template:`table blocked key card live
`},schema:{title:"Messages and schemas",template:`schema Payment match type == "payment" {
  type: string
  amount: decimal
}
`},constant:{title:"Constants",template:`const LIMIT = 1000
`},list:{title:"Lists",template:`list currencies = ["EUR", "USD"]
`},macro:{title:"Macros",template:`macro is_round(value) = value % 100 == 0
`},chain:{title:"Chains",template:`chain checks {
  first_rule -> second_rule
}
`},schedule:{title:"Schedules",template:`schedule nightly "0 2 * * *" run review
`},endpoint:{title:"Endpoints",template:`endpoint checkout {
  verify stripe(secret("stripe_hook"))
}
`},connection:{title:"Connections",template:`connection payments {
  url "https://pay.example/v1"
}
`}},s=`rule large {
  when amount > 1000
  run review
}

workflow review {
  task note: core.echo { checked: true }
}`,a=`decision route from "loan.dmn" {
}
`,l=o.schema.template.replace("schema","message");function c(e){return e!==void 0&&Object.hasOwn(o,e)}function i(e,t){return e==="rule"?["rules",t]:["rules",e,t]}function m(e,t){return n(i(e,t))}function p(e){return e.startsWith("folder:")?e.slice(7):void 0}export{o as a,s as b,a as c,l as d,c as e,i as f,m as g,p as h};
