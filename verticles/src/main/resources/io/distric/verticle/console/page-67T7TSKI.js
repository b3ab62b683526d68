import{o as e,p as r}from"./chunk-I2S6YQOZ.js";function o(){return e(r,{title:"Overview"})}export{o as OverviewPage};
