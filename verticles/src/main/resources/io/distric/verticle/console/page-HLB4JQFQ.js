import{o as e,p as o}from"./chunk-I2S6YQOZ.js";function l(){return e(o,{title:"Rules"})}export{l as RulesPage};
