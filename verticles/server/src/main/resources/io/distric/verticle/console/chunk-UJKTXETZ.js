import{A as n,g as e}from"./chunk-GNRKFOR2.js";function o({id:s,client:r}){return e("a",{class:"mono clip",href:n(["messages",s],{client:r}),children:s})}export{o as a};
