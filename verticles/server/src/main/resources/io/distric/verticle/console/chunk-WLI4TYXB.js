import{D as s,i as n}from"./chunk-44PEWIV4.js";function o({id:e,at:t,client:i}){return n("a",{class:"mono clip",href:s(["messages",e],{client:i,at:t}),title:e,children:e})}export{o as a};
