import{A as n,g as e}from"./chunk-IHQ7XMFE.js";function o({id:s,client:r}){return e("a",{class:"mono clip",href:n(["messages",s],{client:r}),children:s})}export{o as a};
