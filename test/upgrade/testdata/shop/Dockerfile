FROM node:20-slim
EXPOSE 3000
CMD ["node", "-e", "require('http').createServer((_, response) => response.end()).listen(3000)"]
