import{B as s,g as e}from"./chunk-6WK5ZUIJ.js";function o({id:n,at:i,client:r}){return e("a",{class:"mono clip",href:s(["messages",n],{client:r,at:i}),children:n})}export{o as a};
